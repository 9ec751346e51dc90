"""A browser without a window, for a desk that runs in another process."""

from __future__ import annotations

import re
from html import unescape


class DeskBrowser:
    """Keeps the cookies, and the ``html`` and ``path`` of the last page."""

    def __init__(self, address: str) -> None:
        import requests  # not at the top, because every run of pytest collects this module

        self._address = address
        self._session = requests.Session()
        self._session.trust_env = False
        self.get("/")

    def get(self, path: str) -> str:
        """Open a page."""
        return self._open("GET", path)

    def post(self, path: str, upload: tuple[str, bytes] | None = None, **form: str) -> str:
        """Send a form of the last page that had one, and return the page that it leads to."""
        return self._open("POST", path, data={**self._guard_fields, **form}, files={"files": upload})

    def find(self, pattern: str) -> str:
        """Return the first group of ``pattern`` in the last page."""
        match = re.search(pattern, self.html)
        assert match is not None, self.html
        return unescape(match[1])

    def field(self, name: str) -> str:
        """Return the value of an input in the last page."""
        return self.find(rf'name="{name}"[^>]*?\svalue="([^"]*)"')

    def _open(self, method: str, path: str, **content: object) -> str:
        answer = self._session.request(method, self._address + path, timeout=300, **content)
        assert answer.ok, answer.text
        self.path = answer.request.path_url
        self.html = answer.text
        if 'name="stamp"' in self.html:
            self._guard_fields = {name: self.field(name) for name in ("csrf_token", "stamp")}
        return self.html

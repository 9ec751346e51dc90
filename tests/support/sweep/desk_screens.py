"""Records what a person reads in each answer of the desk, and follows the links of its pages."""

from __future__ import annotations

import io
import re
from collections import defaultdict
from html.parser import HTMLParser
from urllib.parse import parse_qsl, unquote, urljoin, urlsplit

from flask import Flask, Response, request
from pypdf import PdfReader

from tests.support.desk.clerks import Clerk
from tests.support.sweep.readable_text import chinese_words, readable_text

_READ_ATTRIBUTES = ("title", "alt", "placeholder", "label", "aria-label", "content", "download")
# The value of such an input is sent back, and nobody sees it.
_UNSEEN_INPUTS = ("hidden", "checkbox", "radio")
_PROGRAM_CODE = ("text/css", "text/javascript", "application/javascript")
_PAGES_OF_A_ROUTE = 3


class Screen(HTMLParser):
    """The ``texts`` that a page shows, and the addresses to which it ``links``."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.texts: list[str] = []
        self.links: list[str] = []
        self._exempt_tag = ""
        self._is_in_datalist = False
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = {name: value or "" for name, value in attrs}
        self.links += [given[name] for name in ("href", "src") if name in given]
        is_language_switch = given.get("href", "").startswith("/language/")
        if tag in ("script", "style") or is_language_switch:
            self._exempt_tag = tag
        if tag == "datalist":
            self._is_in_datalist = True
        # Scripts and styles show the data attributes.
        self.texts += [
            value for name, value in given.items() if name in _READ_ATTRIBUTES or name.startswith("data-")
        ]
        is_typed_into = tag == "input" and given.get("type") not in _UNSEEN_INPUTS
        if is_typed_into or self._is_in_datalist:
            self.texts.append(given.get("value", ""))

    def handle_endtag(self, tag: str) -> None:
        if tag == self._exempt_tag:
            self._exempt_tag = ""
        if tag == "datalist":
            self._is_in_datalist = False

    def handle_data(self, data: str) -> None:
        if not self._exempt_tag:
            self.texts.append(data)


class DeskRecorder:
    """Reads every answer of the desks that it watches.

    ``leaks`` has an address for each text with Chinese, and ``statuses`` the answers of each GET route.
    """

    def __init__(self) -> None:
        self.leaks: dict[str, str] = {}
        self.statuses: dict[str, set[int]] = {}

    def watch(self, app: Flask) -> None:
        """Record the answers of ``app``, which has not answered a request yet."""
        for rule in app.url_map.iter_rules():
            if "GET" in rule.methods:
                self.statuses.setdefault(rule.endpoint, set())
        app.after_request(self._record)

    def note(self, where: str, text: str) -> None:
        """Record each line of ``text`` that has Chinese."""
        for line in text.splitlines():
            if chinese_words(line):
                self.leaks.setdefault(" ".join(line.split()), where)

    def _record(self, response: Response) -> Response:
        if request.method == "GET" and request.endpoint:
            self.statuses[request.endpoint].add(response.status_code)
        response.direct_passthrough = False
        self.note(f"{request.method} {unquote(request.full_path)}", _text_of(response))
        return response


def _text_of(response: Response) -> str:
    if response.status_code == 302 or response.mimetype in _PROGRAM_CODE:
        return ""
    content = response.get_data()
    name = unquote(response.headers.get("Content-Disposition", ""))
    if response.mimetype == "text/html":
        return "\n".join(Screen(content.decode()).texts)
    if content.startswith(b"%PDF"):
        return "\n".join((name, *(page.extract_text() for page in PdfReader(io.BytesIO(content)).pages)))
    # Pictures and git's bundles are compressed. The sweep reads the commits in the repository.
    if response.mimetype.startswith(("image/", "font/")) or name.endswith(".bundle"):
        return name
    return f"{name}\n{readable_text(request.path, content)}"


def crawl(person: Clerk, *starts: str, seen: defaultdict[object, set[str]], skip: str = "") -> None:
    """Open ``starts``, and a few pages of each route that they lead to; ``seen`` has the paths of each route.

    Addresses that match the pattern ``skip`` are left out, and so is the language switch.
    """
    routes = person.client.application.url_map.bind("")
    waiting = list(starts)
    while waiting:
        address = waiting.pop(0)
        page = person.get(address)
        assert page.status < 500, address
        links = [page.onward]
        if page.headers.get("Content-Type", "").startswith("text/html"):
            links += Screen(page.content.decode()).links
        for link in links:
            target = urlsplit(urljoin(address, link))
            if target.scheme or target.path.startswith("/language/") or not routes.test(target.path):
                continue
            # A preview is a whole site, of which the desk shows the first page.
            if address.startswith("/preview/") or (skip and re.match(skip, target.path)):
                continue
            endpoint, _arguments = routes.match(target.path)
            paths = seen[endpoint, tuple(name for name, _value in parse_qsl(target.query))]
            if target.path not in paths and len(paths) < _PAGES_OF_A_ROUTE:
                paths.add(target.path)
                waiting.append(target._replace(fragment="").geturl())

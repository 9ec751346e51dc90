"""A page of the desk in Chromium, watched while somebody works in it."""

from __future__ import annotations

from typing import Any

from playwright.sync_api import Browser, Locator, Page

SIDEWAYS = "document.documentElement.scrollWidth - document.documentElement.clientWidth"
# What a finger could not hit; the file chooser is hit by its label.
SMALL = """Array.from(
    document.querySelectorAll('button, .btn, .main, select, input:not([type=hidden]):not([type=file])'))
    .filter(one => one.offsetParent && one.getBoundingClientRect().height < 32 && one.type !== 'checkbox')
    .map(one => one.outerHTML)"""


class Watched:
    """A page whose complaints and stray requests are kept, and each of whose screens is measured."""

    def __init__(
        self, browser: Browser, address: str, size: dict[str, int], *, scripts: bool, **options: Any
    ) -> None:
        context = browser.new_context(viewport=size, java_script_enabled=scripts, **options)  # type: ignore[arg-type]
        self.page: Page = context.new_page()
        self.address, self._has_scripts = address, scripts
        self.complaints: list[str] = []
        self.page.on("pageerror", lambda error: self.complaints.append(str(error)))
        self.page.on("request", lambda request: self._look(request.url))

    def _look(self, url: str) -> None:
        if not url.startswith(self.address):
            self.complaints.append(url)

    def press(self, what: Locator) -> None:
        """Press what leads to another screen; return when that one is there, with its styles."""
        with self.page.expect_navigation():
            what.click()

    def screen(self, name: str) -> None:
        """Assert that the screen fits its width and holds nothing too small to press."""
        if self._has_scripts:
            assert self.page.evaluate(SIDEWAYS) <= 0, name
            assert self.page.evaluate(SMALL) == [], name

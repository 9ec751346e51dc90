"""Debian's WebKitGTK, driven through WebDriver; Playwright drives only its own build."""

from __future__ import annotations

import json
import os
import signal
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

_HOST = "127.0.0.1"
_PATIENCE = 60


@dataclass
class WebKit:
    """A session of WebDriver; looking for an element waits until it is there."""

    port: int
    session: str = "/session"

    def send(self, command: str, method: str = "POST", **arguments: object) -> Any:
        with closing(HTTPConnection(_HOST, self.port, timeout=2 * _PATIENCE)) as driver:
            driver.request(method, self.session + command, json.dumps(arguments).encode())
            answer = driver.getresponse()
            value = json.load(answer)["value"]
        assert answer.status == 200, (command, arguments, value)
        return value

    def evaluate(self, expression: str) -> Any:
        return self.send("/execute/sync", script=f"return {expression}", args=[])

    def on(self, selector: str, member: str) -> Any:
        """Return ``member``, such as "innerText", of the first element that matches."""
        return self.send("/execute/sync", script=f"return arguments[0].{member}", args=[self._find(selector)])

    def redrawn_text(self, selector: str) -> str:
        """Return the text of an element that the page may replace at any moment."""
        text = f"document.querySelector({json.dumps(selector)})?.innerText"
        _wait(lambda: self.evaluate(text), f"{selector} never appears")
        return self.evaluate(text)

    def tap(self, selector: str) -> None:
        self.on(selector, "scrollIntoView({block: 'center'})")
        (element,) = self._find(selector).values()
        self.send(f"/element/{element}/click")

    def follow(self, selector: str) -> None:
        """Tap what leads to another page; WebKit may answer the tap before it leaves."""
        before = self.send("/url", "GET")
        self.tap(selector)
        _wait(lambda: self.send("/url", "GET") != before, f"{selector} leads nowhere")

    def _find(self, selector: str) -> Any:
        return self.send("/element", using="css selector", value=selector)


def _wait(is_done: Callable[[], bool], complaint: str) -> None:
    deadline = time.monotonic() + _PATIENCE
    while not is_done():
        assert time.monotonic() < deadline, complaint
        time.sleep(0.1)


def _listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((_HOST, port)) == 0


@contextmanager
def webkit(home: Path) -> Iterator[WebKit]:
    """Yield the browser in its narrowest window; it keeps its files in ``home``."""
    with socket.create_server((_HOST, 0)) as free:
        port = free.getsockname()[1]
    command = ["xvfb-run", "--auto-servernum", "WebKitWebDriver", f"--host={_HOST}", f"--port={port}"]
    environment = {"PATH": os.environ["PATH"], "HOME": str(home), "TMPDIR": str(home), "LANG": "C.UTF-8"}
    with subprocess.Popen(command, env=environment, start_new_session=True) as driver:
        try:
            _wait(lambda: _listens(port), "WebKitWebDriver did not start: run scripts/setup.sh soak")
            started = WebKit(port).send("", capabilities={})
            browser = WebKit(port, f"/session/{started['sessionId']}")
            browser.send("/timeouts", implicit=1000 * _PATIENCE)
            browser.send("/window/rect", width=360, height=760)
            yield browser
        finally:
            os.killpg(driver.pid, signal.SIGTERM)

"""A desk in a process of its own, and a browser that reaches it over the network."""

from __future__ import annotations

import html
import re
import shlex
import ssl
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path
from typing import Any

_WAIT = 180
_BOUNDARY = "form-boundary"
# What a browser accepts when it opens a page.
PAGES = "text/html,application/xhtml+xml,*/*;q=0.8"


@contextmanager
def running(command: Sequence[str | Path], output_file: Path, **options: Any) -> Iterator[None]:
    """Keep ``command`` running during the block; what it prints goes into the file ``said``."""
    with output_file.open("wb") as file:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file, **options)
    try:
        yield
    finally:
        process.terminate()
        process.wait(_WAIT)


def wait_until(
    holds: Callable[[], object], output_file: Path, seconds: float = _WAIT, pause: float = 0.1
) -> None:
    """Return once ``holds`` is true; fails with what was ``said`` if that takes too long or is an error."""
    until = time.monotonic() + seconds
    while True:
        with suppress(OSError):
            if holds():
                return
        text = output_file.read_text("utf-8")
        assert time.monotonic() < until, text
        assert not re.search("Traceback|设置有误|程序自己出了错", text), text
        time.sleep(pause)


@dataclass(frozen=True)
class Seen:
    """A page as it arrived, after all redirects."""

    status: int
    text: str


def multipart(fields: dict[str, str], files: dict[str, bytes]) -> tuple[bytes, str]:
    """Return the body of a form with files, and its content type."""
    parts = [f'name="{name}"\r\n\r\n{value}'.encode() for name, value in fields.items()]
    parts += [
        f'name="files"; filename="{name}"\r\n\r\n'.encode() + content for name, content in files.items()
    ]
    start = f"--{_BOUNDARY}\r\nContent-Disposition: form-data; ".encode()
    body = b"".join(start + part + b"\r\n" for part in parts) + f"--{_BOUNDARY}--\r\n".encode()
    return body, f"multipart/form-data; boundary={_BOUNDARY}"


def next_url(waiting_page: Seen) -> str:
    """Return the address to which a waiting page leads."""
    (url,) = re.findall(r'http-equiv="refresh" content="0; url=([^"]+)"', waiting_page.text)
    return html.unescape(url)


class Visitor:
    """A browser with cookies; ``certificate`` is the one that it trusts."""

    def __init__(self, address: str, certificate: Path | None = None) -> None:
        self.address = address
        self.waiting_pages = 0
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=certificate))
        no_proxy = urllib.request.ProxyHandler({})
        self._opener = urllib.request.build_opener(no_proxy, tls, urllib.request.HTTPCookieProcessor())

    def get(self, path: str, content: bytes | None = None, **headers: str) -> Seen:
        """Ask for a page, or send ``content`` to it."""
        sent = {name.replace("_", "-"): value for name, value in headers.items()}
        request = urllib.request.Request(
            self.address + path, content, {"Referer": self.address + path} | sent
        )
        try:
            answer = self._opener.open(request, timeout=_WAIT)
        except urllib.error.HTTPError as refusal:
            answer = refusal
        with answer:
            return Seen(answer.status, answer.read().decode(errors="replace"))

    def open_page(self, path: str, content: bytes | None = None, **headers: str) -> Seen:
        """Do what ``get`` does as a browser would, which follows waiting pages until the result is shown."""
        seen = self.get(path, content, Accept=PAGES, **headers)
        while seen.status == HTTPStatus.ACCEPTED:
            self.waiting_pages += 1
            seen = self.get(next_url(seen), Accept=PAGES)
        return seen

    def post(self, path: str, **form: str) -> Seen:
        """Open a page, and send its form."""
        fields = guard_fields(self.get(path).text)
        return self.get(path, urllib.parse.urlencode({**fields, **form}).encode())


def guard_fields(page: str) -> dict[str, str]:
    """Return the token and the stamp of the first form on a page."""
    return {name: re.findall(f'name="{name}" value="([^"]+)"', page)[0] for name in ("csrf_token", "stamp")}


def certificate_in(folder: Path) -> tuple[Path, Path]:
    """Make a certificate for localhost, and return it and its key."""
    certificate, key = folder / "tls.pem", folder / "tls.key"
    command = [
        "openssl",
        "req",
        "-x509",
        "-newkey",
        "ec",
        "-pkeyopt",
        "ec_paramgen_curve:prime256v1",
        "-nodes",
    ]
    command += ["-days", "2", "-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"]
    subprocess.run([*command, "-out", certificate, "-keyout", key], check=True, capture_output=True)
    return certificate, key


def printed_commands(output: str) -> list[list[str]]:
    """Return the commands that install-server asks to keep running."""
    return [
        shlex.split(line) for line in re.findall("^(?:运行填报台：|  cd / && )(.*)", output, re.MULTILINE)
    ]

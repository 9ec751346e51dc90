"""Small web servers that only this machine can reach."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from functools import partial
from http.server import BaseHTTPRequestHandler, SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import translated_as, user_language
from generator.core.values.finding import SetupError


@contextmanager
def serving(port: int, handler: Callable[..., BaseHTTPRequestHandler]) -> Iterator[str]:
    """Answer on the loopback ``port`` (0: any) and yield the address; raises SetupError where it is taken."""
    try:
        server = ThreadingHTTPServer(("127.0.0.1", port), handler)
    except OSError:
        raise SetupError(
            _("Port {port} cannot be used; most likely the desk or the site is already running").format(
                port=port
            )
        ) from None
    with server:
        threading.Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


def serving_folder(port: int, folder: Path) -> AbstractContextManager[str]:
    """Return ``serving`` for the files below ``folder``."""
    return serving(port, partial(_SitePage, directory=str(folder)))


@contextmanager
def serving_audit_site(folder: Path, say: Callable[[str], None]) -> Iterator[None]:
    """Serve a demonstration's audit site, without a password, on a port of its own, and say where."""
    with serving_folder(0, folder) as address:
        say(with_address(_("The audit site, which is not public, is at {address}"), address, folder))
        yield


def with_address(message: str, address: str, folder: Path) -> str:
    """Fill in a site's ``address``. The translated message leads to the English edition in ``folder``."""
    text = message.format(address=address)
    reader = user_language()
    if (reader and reader.code != ENGLISH) or not (folder / ENGLISH).is_dir():
        return text
    return translated_as(text, message.format(address=f"{address}{ENGLISH}/"))


class _SitePage(SimpleHTTPRequestHandler):
    def end_headers(self) -> None:
        self.send_header("Cache-Control", "no-store")
        super().end_headers()

    def log_message(self, format: str, *arguments: object) -> None:
        """Log nothing."""

"""Serves the built site on this machine, and rebuilds and reloads it when a record changes."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path
from typing import Any
from wsgiref.types import StartResponse, WSGIEnvironment
from wsgiref.util import FileWrapper

from mkdocs.livereload import LiveReloadServer

from generator.render.mkdocs.background_builds import BackgroundBuilds, Rebuild

# Where an open page asks whether it should reload.
_POLLS = "livereload/"
# These files have their content's hash in their names, so one that exists is never out of date.
_ASSETS = "assets/"


def serve_and_reload(output: Path, watch: Sequence[Path], rebuild: Rebuild, address: tuple[str, int]) -> None:
    """Serve ``output`` until interrupted; the reloading script is added to what is sent, not to the files."""
    server = server_for(output, watch, rebuild, address)
    try:
        server.serve()  # type: ignore[no-untyped-call]  # MkDocs gives it no types
    except KeyboardInterrupt:
        pass
    finally:
        server.shutdown()


def server_for(
    output: Path, watch: Sequence[Path], rebuild: Rebuild, address: tuple[str, int]
) -> LiveReloadServer:
    """Return a server that is not running yet."""
    host, port = address
    builds = BackgroundBuilds(rebuild)
    server = LiveReloadServer(builder=builds.start, host=host, port=port, root=str(output))
    server.set_app(partial(_answer, server, builds))
    server.error_handler = lambda code: _not_found_page(output) if code == 404 else None
    for path in watch:
        server.watch(str(path))
    return server


def _answer(
    server: LiveReloadServer,
    builds: BackgroundBuilds,
    environ: WSGIEnvironment,
    start_response: StartResponse,
) -> Iterable[bytes]:
    """Answer a request as soon as its file is up to date, which may be before the build ends."""
    # WSGI passes the bytes of a UTF-8 path as if they were Latin-1.
    url = environ["PATH_INFO"].encode("latin-1").decode("utf-8", "ignore")
    path = f"{url}index.html" if url.endswith("/") else url
    path = path.removeprefix("/")
    is_asset = path.startswith(_ASSETS) and Path(server.root, path).is_file()
    if is_asset or path.startswith(_POLLS):
        return server.serve_request(environ, start_response)
    while True:
        count = builds.count
        builds.wait_for(path)
        status_and_headers: list[Any] = []
        body = server.serve_request(environ, lambda *head: status_and_headers.extend(head))  # noqa: B023
        # A build that began meanwhile may not have reached this file.
        if builds.count == count:
            start_response(*status_and_headers)
            return body
        if isinstance(body, FileWrapper):
            body.close()


def _not_found_page(output: Path) -> bytes | None:
    page = output / "404.html"
    return page.read_bytes() if page.is_file() else None

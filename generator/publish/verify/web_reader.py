"""Reads a site's files from its web server, and distinguishes a missing file from an inconclusive answer."""

from __future__ import annotations

import time
import urllib.error
import urllib.parse
from collections.abc import Callable
from dataclasses import dataclass
from http import HTTPStatus

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.publish.http_client import LARGEST, http_request
from generator.publish.storage.precompress import gunzip

_SECONDS = 20
# Seconds to wait before each further try, unless the server asks for longer.
_PAUSES = (0.5, 1, 2, 4, 8, 16)
_LONGEST_PAUSE = 60
_BUSY = (HTTPStatus.REQUEST_TIMEOUT, HTTPStatus.TOO_MANY_REQUESTS)
_CONNECTION_ERRORS = (ConnectionResetError, ConnectionAbortedError, TimeoutError)
# A bucket that allows reading but not listing returns this error for a missing object.
_DENIED = b"<Code>AccessDenied</Code>"
_ERROR_BYTES = 1000


@dataclass(slots=True)
class WebReader:
    """Reads the files below the address ``site``; adds to ``withheld`` each path that is answered by 410."""

    site: str
    withheld: set[str]
    sleep: Callable[[float], None] = time.sleep
    _manifest: bytes | None = None

    def __call__(self, path: str) -> bytes | None:
        """Return a file's bytes, or None if the server reports that it does not exist.

        Raises SetupError if the server gives no clear answer, or has switched to another release meanwhile.
        """
        content = self._fetch_with_retries(path)
        if path == MANIFEST:
            if self._manifest not in (None, content):
                raise SetupError(
                    _(
                        "The site was republished during the check, so the result is not valid. "
                        "Run the check again"
                    )
                )
            self._manifest = content
        return content

    def _fetch_with_retries(self, path: str) -> bytes | None:
        address = f"{self.site.removesuffix('/')}/{urllib.parse.quote(path)}"
        pauses = iter(_PAUSES)
        while True:
            try:
                return self._fetch(address, path)
            except OSError as error:
                pause = next(pauses, None)
                if pause is None or not _is_transient(error):
                    message = _(
                        "Verification is incomplete, because {address} could not be read ({problem}). "
                        "Try again later"
                    )
                    raise SetupError(message.format(address=address, problem=error)) from None
                self.sleep(max(pause, _retry_after(error)))

    def _fetch(self, address: str, path: str) -> bytes | None:
        try:
            response = http_request(address, seconds=_SECONDS)
        except urllib.error.HTTPError as error:
            with error:
                if error.code == HTTPStatus.GONE:
                    self.withheld.add(path)
                is_denied = error.code == HTTPStatus.FORBIDDEN and _DENIED in error.read(_ERROR_BYTES)
            if is_denied or error.code in (HTTPStatus.NOT_FOUND, HTTPStatus.GONE):
                return None
            raise
        # A bucket returns an object as it was uploaded, compressed or not, whatever the request accepts.
        if response.encoding == "gzip":
            return gunzip(response.content, LARGEST) or b""
        return response.content


def _is_transient(error: Exception) -> bool:
    if isinstance(error, urllib.error.HTTPError):
        return error.code in _BUSY or error.code >= HTTPStatus.INTERNAL_SERVER_ERROR
    return isinstance(error.reason if isinstance(error, urllib.error.URLError) else error, _CONNECTION_ERRORS)


def _retry_after(error: Exception) -> int:
    retry_after = error.headers.get("Retry-After", "") if isinstance(error, urllib.error.HTTPError) else ""
    return min(int(retry_after), _LONGEST_PAUSE) if retry_after.isdecimal() else 0

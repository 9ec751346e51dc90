"""An HTTP client that accepts only http and https addresses, and responses of bounded size."""

from __future__ import annotations

import http.client
import urllib.parse
import urllib.request
from collections.abc import Mapping
from typing import IO, NamedTuple

# The default limit for a response; the largest file of a site is a county's database.
LARGEST = 1 << 30


class HttpResponse(NamedTuple):
    """A response's body and its Content-Encoding ("gzip" or "")."""

    content: bytes
    encoding: str


class ResponseTooLargeError(OSError):
    """A response exceeds the size limit."""


class _Redirects(urllib.request.HTTPRedirectHandler):
    """Follows redirects to http and https only (urllib would follow ftp too), or none at all.

    Requests with a token follow none: a redirect would pass the token on to any host it names.
    """

    def __init__(self, *, follows: bool) -> None:
        self._follows = follows

    def redirect_request(
        self,
        req: urllib.request.Request,
        fp: IO[bytes],
        code: int,
        msg: str,
        headers: http.client.HTTPMessage,
        newurl: str,
    ) -> urllib.request.Request | None:
        """Return the next request; None turns the redirect into an HTTPError."""
        if not self._follows or not is_web_address(newurl):
            return None
        return super().redirect_request(req, fp, code, msg, headers, newurl)


def http_request(
    address: str,
    content: bytes | None = None,
    headers: Mapping[str, str] | None = None,
    *,
    seconds: float,
    method: str | None = None,
    largest: int = LARGEST,
    follows: bool = True,
) -> HttpResponse:
    """Send a request and return the response; TLS certificates are verified with the system's trust store.

    Raises OSError on failure (urllib.error.HTTPError for an error status) and for a response of more than
    ``largest`` bytes. Raises ValueError if the address is not http or https.
    """
    if not is_web_address(address):
        raise ValueError(address)
    opener = urllib.request.build_opener(_Redirects(follows=follows))
    request = urllib.request.Request(  # noqa: S310 (nothing but the web, see above)
        address, content, dict(headers or {}), method=method
    )
    try:
        with opener.open(request, timeout=seconds) as response:
            body: bytes = response.read(largest + 1)
    except http.client.HTTPException as error:
        # Report only the error's type, because its message may quote anything that the host sent.
        raise ConnectionResetError(type(error).__name__) from error
    if len(body) > largest:
        raise ResponseTooLargeError(address)
    # A limited read does not report a dropped connection; ``length`` is the bytes still missing.
    if response.length:
        raise ConnectionResetError(f"{len(body)}/{len(body) + response.length}")
    return HttpResponse(body, response.headers["Content-Encoding"] or "")


def is_web_address(address: str) -> bool:
    """Return whether ``address`` is read over HTTP."""
    return urllib.parse.urlsplit(address).scheme in ("http", "https")

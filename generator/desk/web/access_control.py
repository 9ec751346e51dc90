"""Restricts the web app to allowed users and host names, and sets the security headers."""

from __future__ import annotations

import secrets
import socket
import threading
from dataclasses import dataclass, field

from generator.core.system.windows import IS_WINDOWS

COOKIE = "cunwu-lan"
_LOOPBACK = frozenset({"127.0.0.1", "::1"})
# No foreign sources, no inline code and no workers: everything that a page needs comes from this machine.
_POLICY = (
    "default-src 'self'; img-src 'self' data:; style-src 'self'{styles}; object-src 'none'; "
    "base-uri 'none'; form-action 'self'; frame-ancestors 'self'; worker-src 'none'"
)
HEADERS = {
    "Content-Security-Policy": _POLICY.format(styles=""),
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "SAMEORIGIN",
    "Referrer-Policy": "same-origin",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Cache-Control": "no-store",
}
# Charts on the public pages carry their sizes as inline styles.
PREVIEW_POLICY = _POLICY.format(styles=" 'unsafe-inline'")


@dataclass(slots=True)
class AccessControl:
    """Admits this machine, and other devices by a single-use token that they exchange for a cookie.

    ``lan`` is this machine's address in the local network, "" when no other device is admitted.
    """

    port: int
    lan: str = ""
    _token: str = field(default_factory=lambda: secrets.token_urlsafe(24))
    _cookies: set[str] = field(default_factory=set)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    @property
    def invitation(self) -> str:
        """Return the URL with the token for the next device, "" when no other device is admitted."""
        return f"http://{self.lan}:{self.port}/?token={self._token}" if self.lan else ""

    def knows_host(self, host: str) -> bool:
        """Return whether ``host`` names this server; any other host may be a DNS rebinding attack."""
        names = ["127.0.0.1", "localhost", *([self.lan] if self.lan else [])]
        return host in {f"{name}:{self.port}" for name in names}

    def is_local(self, address: str | None) -> bool:
        """Return whether a request comes from this machine."""
        return address in _LOOPBACK

    def is_allowed(self, address: str | None, cookie: str) -> bool:
        """Return whether a request is local or carries an issued cookie."""
        if self.is_local(address):
            return True
        return bool(self.lan) and any(secrets.compare_digest(cookie, issued) for issued in self._cookies)

    def exchange_token(self, token: str) -> str | None:
        """Use up the token and return a new cookie; None for a wrong token."""
        with self._lock:
            if not self.lan or not secrets.compare_digest(token.encode(), self._token.encode()):
                return None
            self._token = secrets.token_urlsafe(24)
            cookie = secrets.token_urlsafe(24)
            self._cookies.add(cookie)
            return cookie


def lan_address() -> str:
    """Return the address of this machine in its network, "" where it has none."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            # An address reserved for documentation: nothing is sent, the system only picks a route.
            probe.connect(("192.0.2.1", 9))
            address = str(probe.getsockname()[0])
        except OSError:
            return ""
    return "" if address.startswith("127.") else address


def free_port(wanted: int, hosts: list[str]) -> int:
    """Return ``wanted`` when it is free on all ``hosts``, else a port that is."""
    for candidate in (wanted, 0, 0, 0):
        with _probe() as probe:
            try:
                probe.bind((hosts[0], candidate))
                port = int(probe.getsockname()[1])
            except OSError:
                continue
        if all(_is_free(host, port) for host in hosts[1:]):
            return port
    return wanted


def _probe() -> socket.socket:
    """Return a socket that binds as the server's does: the last run's closed connections do not count."""
    probe = socket.socket(socket.AF_INET, socket.SOCK_STREAM)
    # On Windows, closed connections never block a port, and the option would take one that is in use.
    if not IS_WINDOWS:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    return probe


def _is_free(host: str, port: int) -> bool:
    with _probe() as probe:
        try:
            probe.bind((host, port))
        except OSError:
            return False
    return True

"""Limits attempts at signing in, and uploads; wraps limits."""

from __future__ import annotations

from limits import RateLimitItemPerHour, RateLimitItemPerMinute
from limits.storage import MemoryStorage
from limits.strategies import MovingWindowRateLimiter

WAIT_MINUTES = 15
# The tight limit counts name and address together, so that a stranger elsewhere cannot lock a clerk out
# with five attempts. A whole township may share one address.
_BY_PAIR = RateLimitItemPerMinute(5, WAIT_MINUTES)
_BY_NAME = RateLimitItemPerMinute(20, WAIT_MINUTES)
_BY_ADDRESS = RateLimitItemPerMinute(100, WAIT_MINUTES)
_UPLOADS = RateLimitItemPerHour(300)


class Throttle:
    """Counts in memory; a restart forgets the counts."""

    def __init__(self) -> None:
        self._limiter = MovingWindowRateLimiter(MemoryStorage())

    def may_try(self, name: str, address: str) -> bool:
        """Count an attempt at a password, and return whether it may be checked."""
        return (
            self._limiter.test(_BY_NAME, name)
            and self._limiter.test(_BY_ADDRESS, address)
            and self._limiter.hit(_BY_PAIR, address, name)
        )

    def note_failure(self, name: str, address: str) -> None:
        """Count a wrong password against the name and against the address."""
        self._limiter.hit(_BY_NAME, name)
        self._limiter.hit(_BY_ADDRESS, address)

    def note_success(self, name: str, address: str) -> None:
        """Forget the attempts of a person who has signed in."""
        self._limiter.clear(_BY_PAIR, address, name)
        self._limiter.clear(_BY_NAME, name)

    def may_upload(self, account_number: int) -> bool:
        """Count a request that brings files, and return whether it is within the hour's limit."""
        return self._limiter.hit(_UPLOADS, str(account_number))

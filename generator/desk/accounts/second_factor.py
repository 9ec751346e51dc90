"""One-time codes from an authenticator app (RFC 6238); wraps pyotp."""

from __future__ import annotations

import unicodedata
from datetime import datetime

import pyotp


def new_secret() -> str:
    """Return a secret to share with an app."""
    return pyotp.random_base32()


def setup_address(secret: str, name: str, issuer: str) -> str:
    """Return the address that an app reads from a QR code."""
    return pyotp.TOTP(secret).provisioning_uri(name, issuer_name=issuer)


def step_of(code: str, secret: str, moment: datetime) -> int | None:
    """Return the number of the half minute in which ``code`` is valid.

    Only the current half minute and its two neighbours are tried; for any other code, return None.
    """
    generator = pyotp.TOTP(secret)
    typed = "".join(unicodedata.normalize("NFKC", code).split())
    now = generator.timecode(moment)
    steps = (now + 1, now, now - 1)
    return next(
        (step for step in steps if pyotp.utils.strings_equal(typed, generator.generate_otp(step))), None
    )

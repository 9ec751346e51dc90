"""Makes the name of a file safe to print."""

from __future__ import annotations

import re

# Eleven digits or more may be a phone, card or ID number. An ID number may end in X.
_LONG_NUMBER = re.compile(r"[0-9]{11,}[0-9Xx]?")
_INVOICE_DIGITS = 20
_SHOWN_INVOICE_DIGITS = 4


def printable(name: str) -> str:
    """Return a file name with any bytes that are not UTF-8 replaced, so that it can be printed."""
    return name if name.isascii() else name.encode("utf-8", "surrogateescape").decode("utf-8", "replace")


def mask_digits(name: str) -> str:
    """Return a file name with long numbers masked; an invoice's 20 digits keep their last four."""
    return _LONG_NUMBER.sub(_masked, name)


def _masked(match: re.Match[str]) -> str:
    number = match[0]
    shown = number[-_SHOWN_INVOICE_DIGITS:] if len(number) == _INVOICE_DIGITS else ""
    return shown.rjust(len(number), "*")

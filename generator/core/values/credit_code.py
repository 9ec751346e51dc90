"""Validates unified credit codes (GB 32100), the 18 characters that identify an organisation."""

from __future__ import annotations

_VALUES = {char: value for value, char in enumerate("0123456789ABCDEFGHJKLMNPQRTUWXY")}
_WEIGHTS = tuple(pow(3, power, 31) for power in range(17))


def has_credit_check(code: str) -> bool:
    """Return whether ``code`` has 18 valid characters and ends in the right check character."""
    if len(code) != 18 or not _VALUES.keys() >= set(code):
        return False
    weighted = sum(_VALUES[char] * weight for char, weight in zip(code[:17], _WEIGHTS, strict=True))
    return (31 - weighted % 31) % 31 == _VALUES[code[17]]

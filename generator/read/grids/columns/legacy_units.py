"""The units that versions up to 0.7.0 understood. A file that they published keeps its figures."""

from __future__ import annotations

from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import SCALE, chinese_factors
from generator.read.formats.money.stated_money import StatedMoney

# An English statement of the unit, such as "Unit: thousands" or "amounts in thousands".
_STATEMENT = lazy_regex(
    f"(?i)(?:units? ?: ?(?:in )?|(?:^|[(]|amounts |figures )in ){SCALE}(?![a-z0-9]|,[0-9])"
)


def as_understood_earlier(text: str, stated: StatedMoney) -> StatedMoney:
    """Return what ``text`` states with only the earlier factors applied, and any other in doubt."""
    factors: list[Decimal] = []
    if "元" in text or "万" in text or (text[:1].isascii() and " " in text):
        spaced = " ".join(map(normalise_label, text.split()))
        factors = chinese_factors(_STATEMENT.sub(lambda scale: f"({scale.lastgroup})", spaced))
    doubtful = (factor for factor in (*stated.factors, *stated.doubtful) if factor not in factors)
    return stated._replace(factors=tuple(factors), doubtful=tuple(doubtful))

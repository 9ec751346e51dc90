"""What was read from an invoice, and how several readings of one are joined."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from generator.core.language import N_, join_list, translate_message

FIELDS = {
    "number": N_("invoice number"),
    "day": N_("date of issue"),
    "total": N_("total with tax"),
    "net": N_("amount before tax"),
    "buyer": N_("buyer"),
    "seller": N_("seller"),
}
# The rates of VAT since April 2019, the highest last.
_RATES = tuple(Decimal(percent) / 100 for percent in (0, 1, 3, 5, 6, 9, 13))
_FEN = Decimal("0.01")
# Tax is rounded line by line.
_ROUNDING = 5 * _FEN


class Invoice(NamedTuple):
    """An invoice; what is not known is None or "". Buyer and seller may be private persons.

    ``number`` has 20 digits, or is an older invoice's code, a hyphen and 8 digits. ``total`` includes the
    tax and ``net`` does not. ``doubts`` are the FIELDS on which its sources disagree.
    """

    number: str
    day: date | None = None
    total: Decimal | None = None
    net: Decimal | None = None
    buyer: str = ""
    seller: str = ""
    doubts: tuple[str, ...] = ()
    # A red-letter invoice (红字发票), which reverses an earlier one.
    is_red: bool = False

    @property
    def short_number(self) -> str:
        """Return the last eight digits, by which people tell invoices apart."""
        return self.number[-8:]

    @property
    def doubted(self) -> str:
        """Return the names of what is in doubt."""
        return join_list(translate_message(FIELDS[name]) for name in self.doubts)

    @property
    def most(self) -> Decimal | None:
        """Return the most that it can be for: without its total, the net amount at the highest rate."""
        if "total" in self.doubts:
            return None
        if self.total is None and self.net is not None:
            return (self.net * (1 + _RATES[-1])).quantize(_FEN) + _ROUNDING
        return self.total

    def is_for(self, paid: Decimal) -> bool:
        """Return whether ``paid`` is its total, or can be where only the net amount is known."""
        if self.total is not None or self.net is None:
            return paid == self.total
        return any(abs(self.net * (1 + rate) - paid) <= _ROUNDING for rate in _RATES)


def joined(readings: Sequence[Invoice]) -> Invoice:
    """Return what readings of one invoice agree on; if their numbers differ, the first is used."""
    if any(reading.total is not None and reading.net is not None for reading in readings):
        # Some issuers put the net amount into the code.
        nets = {reading.net for reading in readings} - {None}
        readings = [_without_net_as_total(reading, nets) for reading in readings]
    agreed: dict[str, Any] = {}
    doubts = {name for reading in readings for name in reading.doubts}
    for name in FIELDS:
        values = {getattr(reading, name) for reading in readings} - {None, ""}
        if name in ("buyer", "seller") and values:
            # A long name is printed on two lines, so one reading may have only a part of it.
            longest = max(values, key=len)
            if all(party in longest for party in values):
                values = {longest}
        if len(values) > 1:
            doubts.add(name)
        elif values and name not in doubts:
            agreed[name] = values.pop()
    agreed["number"] = readings[0].number
    amounts = (reading.total or reading.net or 0 for reading in readings)
    is_red = min(amounts) < 0 or any(reading.is_red for reading in readings)
    return Invoice(**agreed, doubts=tuple(name for name in FIELDS if name in doubts), is_red=is_red)


def _without_net_as_total(reading: Invoice, nets: set[Decimal | None]) -> Invoice:
    if reading.net is None and reading.total in nets:
        return reading._replace(total=None)
    return reading


def by_number(readings: Iterable[Invoice]) -> tuple[Invoice, ...]:
    """Return one invoice for each number."""
    groups: dict[str, list[Invoice]] = {}
    for reading in readings:
        groups.setdefault(reading.number, []).append(reading)
    return tuple(map(joined, groups.values()))

"""Formats amounts and account names for the messages of findings."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from generator._internal.messages import _
from generator._internal.model.item import TableSchema

# The cells in the columns ``by`` of a check, which identify an account.
Series = tuple[Any, ...]


def money(amount: Decimal | int) -> str:
    """Return an amount as pages print it, 12,345.60, with more places only where it has more."""
    return f"{amount:,.2f}" if amount == round(amount, 2) else f"{amount:,f}"


def money_or_count(value: Decimal | int) -> str:
    """Return a count without, an amount with decimals."""
    return f"{value:,}" if value == int(value) else money(value)


def series_title(series: Series) -> str:
    """Return the series as a person reads it."""
    return " ".join(str(part) for part in series if part is not None)


def series_prefix(series: Series, schema: TableSchema, by: Sequence[str]) -> str:
    """Return the prefix of a finding about ``series``: "村集体 银行：", or "" for a table of one series.

    Personal columns are left out, so a person's series is identified only by the finding's line.
    """
    shown = [cell for name, cell in zip(by, series, strict=False) if not schema.field_named(name).privacy]
    title = series_title(tuple(cell for cell in shown if cell not in schema.unnamed_book))
    return _("{series}：").format(series=title) if title else ""

"""Formats amounts and account names for the messages of findings."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from generator.core.language import _, join_texts, translate_term
from generator.core.language.translate import translated_as
from generator.core.values.item import TableSchema
from generator.subjects.finance.balances import Series


def money(amount: Decimal | int) -> str:
    """Format an amount as pages do: 12,345.60. Further decimal places are kept if they are not zero."""
    return f"{amount:,.2f}" if amount == round(amount, 2) else f"{amount:,f}"


def money_or_count(value: Decimal | int) -> str:
    """Format a whole number without decimals, and any other number as money."""
    return f"{value:,}" if value == int(value) else money(value)


def series_title(series: Series) -> str:
    """Return an account's name for display: the values that identify it, joined by spaces."""
    names = [str(part) for part in series if part is not None]
    return translated_as(" ".join(names), join_texts(" ", map(translate_term, names)))


def series_prefix(series: Series, schema: TableSchema, by: Sequence[str]) -> str:
    """Return the account name that starts a message, such as "村集体 银行：" ("Collective Bank:").

    The result is "" if the account has no name. Columns with personal data are left out, so a person's
    account is identified only by the finding's line number.
    """
    shown = [cell for name, cell in zip(by, series, strict=False) if not schema.field_named(name).privacy]
    title = series_title(tuple(cell for cell in shown if cell not in schema.unnamed_book))
    return _("{series}: ").format(series=title) if title else ""

"""The part of an import's report that accounts for every cell and reads the figures back."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from generator.importer.account.cell_fates import FATE_WORDS, CellSpan
from generator.importer.import_results import HELD, ImportedTable, ImportReport
from generator.importer.prove.verdict import TableSums
from generator.messages import _


def account_facts(report: ImportReport) -> list[dict[str, Any]]:
    """Return the fate of every filled cell, in spans of one column."""
    return [_span_facts(file, span) for file, span in report.account]


def _span_facts(file: str, span: CellSpan) -> dict[str, Any]:
    place = {"file": file, "sheet": span.sheet, "cells": span.cells}
    return place | {"count": span.count, "fate": span.fate.value, "why": span.why}


def verdict_facts(table: ImportedTable) -> dict[str, Any]:
    """Return whether a table is proved, by what, and its sums."""
    return {
        "proved": table.is_proved,
        "proved_by": [witness.value for witness in table.verdict.witnesses if table.is_proved],
        "sums": [_tally_facts(tally) for tally in table.verdict.tallies],
        "read_back": list(read_back_lines(table)),
    }


def _tally_facts(tally: TableSums) -> dict[str, Any]:
    facts: dict[str, Any] = {"names": list(tally.names), "rows": tally.incomes + tally.expenses}
    if tally.opening is None:
        facts["total"] = _plain(tally.result)
    else:
        amounts = {"opening": tally.opening, "income": tally.income, "expense": tally.expense}
        facts |= {name: _plain(amount) for name, amount in {**amounts, "closing": tally.result}.items()}
    given = tally.given
    return facts | {"given": _plain(given.amount) if given else None, "outstanding": tally.outstanding()}


def _plain(amount: Decimal) -> str:
    return f"{amount:.2f}"


def account_lines(report: ImportReport, file: str) -> Iterator[str]:
    """Yield how many cells of each sheet of a file met each fate."""
    counts: dict[str, Counter[str]] = {}
    for source, span in report.account:
        if source == file:
            counts.setdefault(span.sheet, Counter())[span.fate] += span.count
    for sheet, by_fate in counts.items():
        parts = (
            _("{count} 格{fate}").format(count=by_fate[fate], fate=_(words))
            for fate, words in FATE_WORDS.items()
            if by_fate[fate]
        )
        text = _("{sheet} 有内容的 {count} 格：{parts}")
        yield "  " + text.format(sheet=sheet, count=by_fate.total(), parts=_("；").join(parts))


def read_back_lines(table: ImportedTable) -> Iterator[str]:
    """Yield a table's sums and whether they are proved; nothing for a document or a table held back."""
    if table.state == HELD or table.draft.item.is_document:
        return
    if table.verdict.is_proved and not table.is_proved:
        return
    yield from table.verdict.lines()
    if table.verdict.wants_figure and not any(t.witnesses or t.given for t in table.verdict.tallies):
        yield _("请和存折或付款单对一下；加 --against 数目，由程序来对")

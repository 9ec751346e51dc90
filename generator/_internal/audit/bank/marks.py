"""Writes the public record of which months agreed with the bank."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from generator._internal.audit.bank.reconcile import Reconciliation
from generator._internal.checks.bank_marks.standing_marks import line_name
from generator._internal.formats.csv_text import format_csv
from generator._internal.records.marks_file import HEADER, Mark, read_marks


def marks_content(results: Iterable[Reconciliation], before: bytes, today: date) -> bytes | None:
    """Return the record of the ``results`` that agree, None if none does; an unchanged mark keeps its day."""
    known, marks = read_marks(before), []
    for result in (result for result in results if result.agrees):
        others = (*result.earlier, *(x for item in result.outstanding for x in item.later if x.row))
        later = " ".join(sorted(set(map(line_name, others))))
        key, digest = (result.month.text, result.entity), result.ledger.digest
        day = known[key].day if key in known and known[key].digest == digest else today
        marks.append(Mark(*key, day, digest, later, result.explained))
    return format_csv([HEADER, *marks]).encode() if marks else None

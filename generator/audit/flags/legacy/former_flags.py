"""Keeps the flags that earlier releases raised on changes which now count for less, or not at all.

Those releases compared each file alone, so splitting a file or restating a balance raised a flag. Such a flag
is listed only if it was asked about. Otherwise its answers would be reported as those of a flag that
vanished.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS
from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.corrections.corrected_rows import corrected_rows
from generator.audit.flags.corrections.correction_cases import CorrectionCase
from generator.audit.flags.corrections.correction_flag import flag_subject, is_restated
from generator.check.cross_checks.village_books import Books
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.versions.public_versions import is_same_record
from generator.core.language import _
from generator.core.values.flag import Flag


def former_flags(books: Books) -> Iterator[Flag]:
    """Yield each flag that an earlier release may have raised on a correction that is restated."""
    if not isinstance(books, CorrectedBooks):
        return
    history = books.corrections
    for correction in filter(is_restated, (*history.entries, *history.rearranged, *history.followers)):
        rows, _description = corrected_rows(CorrectionCase(correction, None, None, None), books)
        message = _(
            "{record} was changed on {day}. An earlier version of the program raised this flag. "
            "The program now follows rows between files and accounts, and would not raise it. "
        ).format(record=correction.subject.title, day=correction.day)
        subject = flag_subject(correction, _kind_of_file(correction))
        for rule in CORRECTION_FLAGS:
            yield Flag(
                name=rule.name,
                village=books.village.slug,
                subject=subject,
                day=correction.day,
                amount=None,
                message=message,
                rows=tuple(rows),
                is_settled=True,
            )


def _kind_of_file(correction: Correction) -> CorrectionKind:
    """Return the kind that a correction has if its file is compared alone."""
    before = correction.before
    after = correction.after
    if not correction.is_rearranged or before is None or after is None:
        return correction.kind
    if not after.digest:
        return CorrectionKind.REMOVED
    if after.is_back:
        return CorrectionKind.PUT_BACK
    return CorrectionKind.CHANGED if is_same_record(before.path, after.path) else CorrectionKind.MOVED

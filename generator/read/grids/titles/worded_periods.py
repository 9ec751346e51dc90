"""Checks a period that a title names in words, such as "September 2026", against that of the file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.record_text import RecordText, TextRole
from generator.read.formats.cells.meanings.matcher import clauses_of
from generator.read.formats.cells.name_dates import worded_period
from generator.read.formats.cells.row_words import proposed_role
from generator.read.formats.cells.title_dates import find_dates
from generator.read.grids.titles.text_clauses import mentions_what_follows
from generator.read.grids.titles.title_conflicts import is_title_of

# The words after which a period is certainly that of the table.
_ANNOUNCING = ("", "for")


def worded_period_findings(
    texts: Sequence[RecordText], file: str, period: Period | None, *, must_reach_end: bool
) -> Iterator[Finding]:
    """Yield an error if the first title that names a period in words says that the table is for another."""
    if period is None:
        return
    for text in texts:
        if text.role not in (TextRole.TITLE, TextRole.SUBTITLE):
            continue
        if find_dates(text.text).spans:
            # This title states the table's time in figures, which ``period_findings`` checks.
            return
        worded = worded_period(text.text)
        if worded is None:
            continue
        before, stated, after = worded
        fits = is_title_of(stated.start, stated.end, period, must_reach_end=must_reach_end)
        if not fits and _dates_the_table(before, after, is_later=stated.start > period.end):
            yield Finding.of("title-period", Place(file, text.line), stated=stated.title, period=period.title)
        return


def _dates_the_table(before: str, after: str, *, is_later: bool) -> bool:
    """Return whether the period between these words is the table's, and not that of a figure or an event."""
    leading = clauses_of(before)[-1]
    trailing = clauses_of(after)[0]
    if mentions_what_follows(leading) or proposed_role(f"{leading} {trailing}".strip()):
        return False
    if not is_later:
        return True
    # A table is prepared, reviewed and posted after its period, so a later month may date one of those steps.
    last_word = leading.strip().rpartition(" ")[2]
    return last_word.lower() in _ANNOUNCING and ":" not in before

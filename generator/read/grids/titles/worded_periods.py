"""Checks a period that a title names in words, such as "September 2026", against that of the file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.record_text import RecordText, TextRole
from generator.read.formats.cells.meanings.matcher import MeaningWords, clauses_of
from generator.read.formats.cells.name_dates import WordedPeriod, worded_period
from generator.read.formats.cells.row_words import proposed_role
from generator.read.formats.cells.title_dates import find_dates
from generator.read.grids.titles.text_clauses import mentions_what_follows
from generator.read.grids.titles.title_conflicts import is_title_of

_PERIOD_LEAD = MeaningWords("period_lead")
_LEDGER = MeaningWords("cash_book")


def worded_period_findings(
    texts: Sequence[RecordText], file: str, period: Period | None, *, must_reach_end: bool
) -> Iterator[Finding]:
    """Yield an error if a title names another period in words, and no earlier one names ``period``."""
    if period is None:
        return
    for text in texts:
        if text.role not in (TextRole.TITLE, TextRole.SUBTITLE):
            continue
        if find_dates(text.text).spans:
            # This title states the table's time in figures, which ``period_findings`` checks.
            return
        worded = worded_period(text.text, period.start.year)
        if worded is None:
            continue
        stated = worded.period
        fits = is_title_of(stated.start, stated.end, period, must_reach_end=must_reach_end)
        if fits:
            return
        if _dates_the_table(worded, is_later=stated.start > period.end):
            yield Finding.of("title-period", Place(file, text.line), stated=stated.title, period=period.title)
            return


def _dates_the_table(worded: WordedPeriod, *, is_later: bool) -> bool:
    """Return whether a period is the table's, and not that of a figure or an event."""
    leading = clauses_of(worded.before)[-1]
    trailing = clauses_of(worded.after)[0]
    if mentions_what_follows(leading) or proposed_role(f"{leading} {trailing}".strip()):
        return False
    if worded.has_year and not is_later:
        return True
    # Before other words, a month without its year may be part of a name, as in "October Village".
    if not worded.has_year and trailing.strip() and not _LEDGER.is_all_of(trailing):
        return False
    # A table is prepared, reviewed and posted after its period, so a later month may date one of those steps.
    return _announces_period(leading) and ":" not in worded.before


def _announces_period(leading: str) -> bool:
    """Return whether the period that follows these words of its clause is certainly that of the table."""
    if not leading.strip():
        return True
    return any(_PERIOD_LEAD.has_only_fillers(after) for _before, _lead, after in _PERIOD_LEAD.split(leading))

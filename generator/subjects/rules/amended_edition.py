"""Finds the edition that an amendment changes, or that a new edition says it replaces."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import PurePosixPath

from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.documents.edition_titles import amended_subject, mentions_rules, periods_in, subject_in
from generator.subjects.rules.amendment import amended_words
from generator.subjects.rules.edition import adoption_date, is_amendment, start_date, title_of
from generator.subjects.rules.succession import dated_to, is_draft, latest


def amended_edition(amendment: Resource, records: Sequence[Resource]) -> Resource | None:
    """Return the edition among an item's ``records`` that ``amendment`` changes; None unless one clearly is.

    The amendment and the edition may be held back.
    """
    last_day = adoption_date(amendment) or amendment.period.end
    others = [record for record in records if record.path != amendment.path and not is_draft(record)]
    earlier = [record for record in others if dated_to(record).start <= last_day]
    words = amended_words(amendment)
    is_dated = bool(periods_in(words))
    named = records_named(words, earlier) if is_dated else earlier
    editions = [record for record in named if not is_amendment(record)]
    if is_dated and not editions:
        # An amendment may name an earlier amendment, and then changes the same edition.
        rest = [record for record in records if record.path != amendment.path]
        return amended_edition(named[0], rest) if len(named) == 1 else None
    if len(editions) > 1 or not is_dated:
        editions = _on_subject(amendment, words, editions)
    newest = latest(editions)
    return newest[0] if len(newest) == 1 else None


def records_named(words: str, records: Sequence[Resource]) -> list[Resource]:
    """Return the ``records`` that ``words`` name, by their file or else by a date, a month or a year."""
    path = PurePosixPath(words)
    if filed := [record for record in records if record.stem in (path.name, path.stem)]:
        return filed
    periods = periods_in(words)
    return [record for record in records if any(_is_of(record, period) for period in periods)]


def _is_of(record: Resource, period: Period) -> bool:
    days = filter(None, (adoption_date(record), start_date(record)))
    edition_periods = [*(Period.holding(day, "day") for day in days), record.period]
    if len(edition_periods) == 1 and record.period.overlaps(period):
        # An undated text may be of any date in the period of its file.
        return True
    return any(period.start <= dated.start and dated.end <= period.end for dated in edition_periods)


def _on_subject(amendment: Resource, words: str, editions: Sequence[Resource]) -> list[Resource]:
    """Return the ``editions`` of the text that is named in an amendment's title or in ``words``."""
    village = amendment.village.name
    title = title_of(amendment)
    stated = amended_subject(title, village) + amended_subject(words, village)
    subjects = [subject_in(title_of(edition), village) for edition in editions]
    subject = max((subject for subject in subjects if subject in stated), key=len, default="")
    if not subject and stated and not mentions_rules(f"{title} {words}") and not periods_in(words):
        # The title may name a text that was never filed.
        return []
    if not stated and len(set(subjects)) == 1:
        return list(editions)
    return [
        edition
        for edition, edition_subject in zip(editions, subjects, strict=True)
        if edition_subject == subject
    ]

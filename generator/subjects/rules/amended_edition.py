"""Finds the edition that an amendment changes, or that a new edition says it replaces."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import timedelta
from pathlib import PurePosixPath

from generator.core.values.per_village import per_village
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.documents.edition_titles import amended_subject, mentions_rules, periods_in, subject_in
from generator.subjects.rules.amendment import amended_words
from generator.subjects.rules.edition import adoption_date, is_amendment, start_date, title_of
from generator.subjects.rules.succession import dated_to, is_draft, latest

_KINDS = ("day", "month", "year")


class _NamedRecords:
    """Finds records by the words that name them: their file, or else a date, a month or a year."""

    def __init__(self, records: Iterable[Resource]) -> None:
        self._by_name: dict[str | Period, list[Resource]] = {}
        for record in records:
            names: list[str | Period] = [record.stem, *_naming_periods(record)]
            for name in names:
                self._by_name.setdefault(name, []).append(record)

    def find(self, words: str, is_eligible: Callable[[Resource], bool]) -> list[Resource]:
        """Return the eligible records that ``words`` name."""
        path = PurePosixPath(words)
        for names in ((path.name, path.stem), periods_in(words)):
            named = {record.path: record for name in names for record in self._by_name.get(name, ())}
            if eligible := list(filter(is_eligible, named.values())):
                return eligible
        return []


def amended_edition(amendment: Resource, records: Sequence[Resource]) -> Resource | None:
    """Return the edition among an item's ``records`` that ``amendment`` changes; None unless one clearly is.

    The amendment is one of the ``records``. It and the edition may be held back.
    """
    return _amended_editions(records).get(amendment.path)


def is_named_by(words: str, record: Resource) -> bool:
    """Return whether ``words`` name a record."""
    return bool(_NamedRecords([record]).find(words, lambda _record: True))


@per_village
def _amended_editions(records: Sequence[Resource]) -> Mapping[str, Resource | None]:
    """Return the edition that each amendment changes, by the amendment's path."""
    adopted = [record for record in records if not is_draft(record)]
    editions = [record for record in adopted if not is_amendment(record)]
    names = _NamedRecords(adopted)
    targets = {record.path: _target_of(record, editions, names) for record in filter(is_amendment, records)}
    amended: dict[str, Resource | None] = {}
    for path, named in targets.items():
        # An amendment may name an earlier amendment, and then changes the same edition.
        chain = {path}
        target = named
        while target is not None and target.path in targets:
            if target.path in amended or target.path in chain:
                target = amended.get(target.path)
            else:
                chain.add(target.path)
                target = targets[target.path]
        amended.update(dict.fromkeys(chain, target))
    return amended


def _target_of(amendment: Resource, editions: Sequence[Resource], names: _NamedRecords) -> Resource | None:
    """Return the edition or the earlier amendment that ``amendment`` refers to, if it is clear which."""
    last_day = adoption_date(amendment) or amendment.period.end

    def is_earlier(record: Resource) -> bool:
        return record.path != amendment.path and dated_to(record).start <= last_day

    words = amended_words(amendment)
    is_dated = bool(periods_in(words))
    named = names.find(words, is_earlier) if is_dated else list(filter(is_earlier, editions))
    candidates = [record for record in named if not is_amendment(record)]
    if not candidates:
        return named[0] if len(named) == 1 else None
    if len(candidates) > 1 or not is_dated:
        candidates = _on_subject(amendment, words, candidates)
    newest = latest(candidates)
    return newest[0] if len(newest) == 1 else None


def _naming_periods(record: Resource) -> set[Period]:
    """Return the dates, months and years by which an amendment may name a record."""
    filed = record.period
    days = list(filter(None, (adoption_date(record), start_date(record))))
    if not days:
        # An undated text may be of any date in the period of its file.
        days = [filed.start + timedelta(days=count) for count in range((filed.end - filed.start).days + 1)]
    of_days = {Period.holding(day, kind) for day in days for kind in _KINDS}
    of_file = (Period.holding(filed.start, kind) for kind in _KINDS)
    return of_days.union(period for period in of_file if filed.end <= period.end)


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

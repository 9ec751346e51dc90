"""Reports the lists that a publication puts online later than their registered first day.

For the "aspects" of a record, see ``core.values.shown_records``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from generator.compare.versions.online_days import day_online, first_day_within
from generator.core.language import _
from generator.core.values.publication_log import CHINA, LogEntry
from generator.core.values.resource import ONLINE, Publication, postings_of
from generator.core.values.shown_records import is_displayed, read_aspects
from generator.publish.display_periods import PublicationRegisters, names_expire
from generator.read.folders.stored_files import COMMITMENT_SUFFIX

# The dates on which the log recorded a change of a list's page, each with the page's new aspects.
_Changes = Sequence[tuple[date, str]]
# The aspects that change when a list gets other days in publications.csv.
_DATE_ASPECTS = ("posted", "until", "declared")


def late_displays(entries: Sequence[LogEntry], registers: PublicationRegisters) -> Iterator[str]:
    """Yield a notice for each online display that the last of ``entries`` begins late, or finds over."""
    settings = registers.config.settings
    days = [
        day_online(settings, published=entry.moment.astimezone(CHINA).date(), as_of=entry.as_of)
        for entry in entries
    ]
    for folder, records in entries[-1].shown.items():
        lists = [name for name, aspects in records.items() if aspects and name.endswith(COMMITMENT_SUFFIX)]
        if not lists:
            continue
        slug = registers.slug_at(folder)
        register = registers.lines(slug)
        for record in sorted(lists):
            lines = [line for line in register if f"{line.item}/{line.stem}{COMMITMENT_SUFFIX}" == record]
            posting = next(reversed(postings_of(lines)), None)
            if posting is None or posting.location != ONLINE or not names_expire(posting, registers.config):
                continue
            # A list that waits for the nightly run loses no days.
            if posting.hold or posting.moved_to:
                continue
            logged = (entry.shown.get(folder, {}).get(record) for entry in entries)
            changes = [(day, aspects) for day, aspects in zip(days, logged, strict=True) if aspects]
            if _is_newly_late(posting, changes):
                is_newest = posting.attempt == max(line.attempt for line in lines)
                yield _notice(slug, posting, today=days[-1], is_newest=is_newest)


def _is_newly_late(posting: Publication, changes: _Changes) -> bool:
    *earlier, (today, aspects) = changes
    if posting.posted_from is None or posting.posted_to is None or today <= posting.posted_from:
        return False
    if first_day_within(posting, (day for day, before in earlier if is_displayed(before))):
        return False
    if today <= posting.posted_to:
        return is_displayed(aspects)
    # A display that never happened is reported once, when its dates reach the site.
    before = read_aspects(earlier[-1][1]) if earlier else {}
    return any(before.get(name) != read_aspects(aspects).get(name) for name in _DATE_ASPECTS)


def _notice(slug: str, posting: Publication, *, today: date, is_newest: bool) -> str:
    """Return the notice, with the command that gives the list all its days from ``today``."""
    start, end = posting.posted_from, posting.posted_to
    assert start
    assert end
    record = f"{slug} {posting.item} {posting.stem}"
    delay: timedelta = min(today - start, date.max - end)
    command = f"cunwu register {record} --posted-to {end + delay}"
    # The command writes to the record's newest line, which may be a correction without days of its own.
    if today > end or not is_newest:
        command += f" --posted-from {today} --place {ONLINE}"
    if today > end:
        text = _(
            "{record}: the list was to be displayed from {start} to {end}, but was not online on those days. "
            "To display it now, run this command and commit: {command}"
        )
    else:
        text = _(
            "{record}: the list was to be displayed from {start} to {end}, but only went online today. "
            "To make up the lost days, run this command and commit: {command}"
        )
    return text.format(record=record.replace(" ", "/"), start=start, end=end, command=command)

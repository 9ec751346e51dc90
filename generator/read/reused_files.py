"""Stops a file that is published as one record, and now holds another one.

Nothing in a name such as ledger.csv keeps its writer from using the file again next month. A ledger that is
named after its period can be overwritten too.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from datetime import date, timedelta

from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.folders.published_content import published_file
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.source_file import SourceFile
from generator.read.misnamed_files import rename_command, shell_command
from generator.read.stems.headings import entry_days, heading_of, read_ledger

# If a document's date moves further than this, and its contents change too, it is another document.
_LONGEST_CORRECTION = timedelta(days=31)


def unless_reused(resource: Resource, file: SourceFile, shown: ShownFiles, config: CountyConfig) -> Resource:
    """Return an edited record, with a single error if the edit overwrites or extends it with another one."""
    if not resource.is_named_freely and not _has_date_outside(resource):
        return resource
    published = published_file(resource, shown, config)
    if published is None or not resource.committed:
        return resource
    item = resource.item
    period = heading_of(item, resource.committed, file.name).period or resource.period
    if item.is_document:
        is_overwritten = _is_other_document(item, published.content, resource.committed, file.name)
    else:
        before = entry_days(read_ledger(item, published.content, file.name))
        after = entry_days(read_ledger(item, resource.committed, file.name))
        is_overwritten = _is_other_ledger(before, after, resource.period)
        if is_overwritten and period == resource.period:
            # The file's name still says the old period, so only the dates can give the new one.
            period = Period.holding(sorted(after)[len(after) // 2], period.kind)
        may_be_extended = resource.is_named_freely and not is_overwritten
        if may_be_extended and (finding := _appended_finding(resource, before, after)):
            return replace(resource, findings=(finding,))
    if not is_overwritten:
        return resource
    path = config.display_path(config.settings.content / published.path)
    restore = shell_command("git", "checkout", published.commit[:12], "--", path)
    fix = _("correct its dates")
    if resource.is_named_freely:
        fix = _("name the file {name}").format(name=resource.unique_path.rpartition("/")[2])
    finding = Finding.of(
        "file-overwritten",
        Place(resource.path),
        period=resource.period.title,
        command=f"{rename_command(file, item, period, config)}; {restore}",
        fix=fix,
    )
    return replace(resource, findings=(finding,))


def _has_date_outside(ledger: Resource) -> bool:
    days = ledger.table.values.get(ledger.table.schema.name_of("date") or "", ())
    return any(day and not ledger.period.start <= day <= ledger.period.end for day in days)


def _is_other_ledger(before: list[date], after: list[date], period: Period) -> bool:
    kept = (Counter(before) & Counter(after)).total()
    outside = sum(not period.start <= day <= period.end for day in after)
    return kept * 2 < len(before) and outside * 2 > len(after)


def _appended_finding(ledger: Resource, before: list[date], after: list[date]) -> Finding | None:
    period = ledger.period
    later = [day for day in after if day > period.end]
    if len(later) <= sum(day > period.end for day in before):
        return None
    following = Period.holding(min(later), period.kind)
    message = _("This file is published as the ledger for {period}, and now has later entries")
    hint = _(
        "If their dates are right, move them to a new file for each period, "
        "such as {name}, with the same headings"
    )
    name = f"{following.text}.{ledger.path.rpartition('.')[2]}"
    place = Place(ledger.path)
    return Finding(
        "date-outside", place, message.format(period=period.title), hint.format(name=name), Severity.ERROR
    )


def _is_other_document(item: DisclosureItem, before: bytes, after: bytes, name: str) -> bool:
    """Return whether the title or the date has changed, together with more than a correction would change."""
    old = heading_of(item, before, name)
    new = heading_of(item, after, name)
    if new == old or new.day is None:
        return False
    rows = _rows(item, before, name)
    kept = rows & _rows(item, after, name)
    if old.day and abs(new.day - old.day) > _LONGEST_CORRECTION:
        return kept != rows
    return len(kept) * 2 < len(rows)


def _rows(item: DisclosureItem, content: bytes, name: str) -> set[frozenset[tuple[str, str]]]:
    # The readers of elections and rules are slow to import, and a corrected ledger does not need them.
    from generator.read.documents.document_yaml import fields_of, rows_of

    fields = fields_of(item, content, name)
    return {frozenset(row.items()) for part in item.parts for row in rows_of(fields, part)}

"""What the fields of notices and meetings say: their days, their votes, and the records they change.

A document is a record with top-level fields (its "head") and lists (its "parts"), rather than one table.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from datetime import date
from typing import Any

from generator.check.cross_checks.meetings import lacks_majority, meetings_of, shortfalls
from generator.check.cross_checks.village_books import Books
from generator.check.elections.quorum import SHORT_VOTES
from generator.core.language import _
from generator.core.values.resource import Resource
from generator.render.answers.named_persons import names_somebody
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day, qualified
from generator.subjects.finance.citations import split_cell
from generator.subjects.finance.rows import Row

NOTICE = "notice"
MEETING = "meeting"


def head_cell(document: Resource, role: str) -> Any:
    """Return the cell of a document's head that plays ``role``; None if there is none."""
    return next(iter(document.table.values.get(document.table.schema.name_of(role) or "", ())), None)


def day_of(document: Resource) -> date:
    """Return a document's own day; one that is filed under a year may be of any day in it."""
    stated_day = None if document.is_held_back else head_cell(document, "date")
    return stated_day if isinstance(stated_day, date) else document.period.start


def announced_days(document: Resource) -> list[date]:
    """Return the dates in a public document's head for which its item declares reminders."""
    columns = (reminder.column for reminder in document.item.reminders if not reminder.part)
    return [cell for name in columns for cell in document.table.values.get(name, ()) if cell]


def lapse_of(village_data: VillageData, resource: Resource) -> list[str]:
    """Return that a notice's days have passed or, if it has none, that it is of an earlier year."""
    if resource.item.name != NOTICE or resource.path not in village_data.tables:
        return []
    if days := announced_days(resource):
        if not village_data.is_past(max(days)):
            return []
        return [_("the date has passed") if head_cell(resource, "event_day") else _("deadline passed")]
    return (
        [_("a notice from an earlier year")] if resource.period.end < village_data.now("year").start else []
    )


def rejection_of(meeting: Resource) -> str:
    """Return why a meeting's last vote did not pass; "" if it did, and for any other record."""
    if meeting.item.name == MEETING:
        for votes in meeting.parts.values():
            if votes.schema.name_of("yes") and len(votes):
                if lacks_majority(vote := Row(meeting, votes, len(votes) - 1)):
                    return _("not approved by a majority")
                return _("a vote lacked a quorum or enough votes in favour") if shortfalls(vote) else ""
    return ""


def public_documents(village_data: VillageData) -> list[Resource]:
    """Return the notices and meetings that are shown, oldest first."""
    documents = (resource for name in (MEETING, NOTICE) for resource in village_data.items.get(name, ()))
    return sorted((document for document in documents if document.path in village_data.tables), key=day_of)


def changed_by(village_data: VillageData, document: Resource) -> list[Resource]:
    """Return the records that a public document says it changes."""
    is_public = document.item.is_document and document.path in village_data.tables
    cell = head_cell(document, "changes") if is_public else None
    if not cell:
        return []
    changed = []
    for name in split_cell(cell):
        # Each name is an item and a file, such as "notice/2026-03-05.yaml".
        item, _slash, file_name = name.partition("/")
        stem = file_name.partition(".")[0]
        for resource in village_data.items.get(item, ()):
            if resource.stem == stem and resource.path != document.path:
                changed.append(resource)
    return changed


def changes_of(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the notices and passed meetings that change a record or one of its changes, the newest first."""
    changes = village_data.once(_changes)
    if resource.path not in changes:
        return []
    changing = []
    paths = [resource.path]
    # ``paths`` grows during the loop, so that a change of a change is found too.
    for path in paths:
        further = [record for record in changes.get(path, ()) if record.path not in paths]
        changing += further
        paths += (record.path for record in further)
    return sorted(changing, key=day_of)[::-1]


def _changes(village_data: VillageData) -> dict[str, list[Resource]]:
    changes: dict[str, list[Resource]] = {}
    for document in village_data.once(public_documents):
        for changed in changed_by(village_data, document):
            if not rejection_of(document):
                changes.setdefault(changed.path, []).append(document)
    return changes


def change_remarks(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield which document last changed a record."""
    for later in changes_of(village_data, resource)[:1]:
        yield _("This has since been changed; see {record}.").format(record=dated_title(later))


def dated_title(document: Resource) -> str:
    """Return a public document's day, with its title unless that seems to name somebody."""
    title = head_cell(document, "lead")
    wording = _("“{title}” of {day}") if title and not names_somebody(title) else _("the record of {day}")
    return wording.format(day=day(day_of(document)), title=title)


def later_documents(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the notices and meetings since a notice, a meeting or a plan, in order."""
    item = resource.item
    is_followed = item.name in (NOTICE, MEETING) or (item.is_document and item.entitlement is not None)
    if not is_followed:
        return []
    documents = village_data.once(public_documents)
    return documents[bisect_right(documents, day_of(resource), key=day_of) :]


def title_notes(village_data: VillageData, resource: Resource) -> list[str]:
    """Return the words below a record's title in a list: that its vote failed, or that it was changed."""
    if resource.path not in village_data.tables:
        return []
    is_short = any(finding.code in SHORT_VOTES for finding in resource.findings)
    vote = rejection_of(resource)
    if not vote and is_short:
        vote = _("a vote lacked a quorum or enough votes in favour")
    notes = [vote] if vote else []
    if changes_of(village_data, resource):
        notes.append(_("since changed"))
    return notes


def public_books(village_data: VillageData) -> Books:
    """Return the village's records as its pages have them."""
    checked = village_data.checked_village
    return Books(checked.package, village_data.config, checked.as_of)


def meetings_named(village_data: VillageData, cell: str, near: date) -> list[Resource]:
    """Return the public minutes that a cell of the column 决议 names, by their files or their days."""
    named = (
        meeting.row.resource for meeting in meetings_of(village_data.once(public_books)).named(cell, near)
    )
    return [
        resource for resource in named if resource.item.is_document and resource.path in village_data.tables
    ]


def meeting_title(village_data: VillageData, meeting: Resource) -> str:
    """Return a meeting's title for a row that cites it, with a note if its vote failed or it was changed."""
    return qualified(dated_title(meeting), title_notes(village_data, meeting))

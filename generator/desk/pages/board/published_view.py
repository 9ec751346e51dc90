"""Describes an approved submission: whether it is public, and how to tell the villagers.

A "posting" records when and where a table was put on the village's notice board. It is stored in
``record.line``, the table's line in the publication register. ``proof`` is what the desk knows of the public
site.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from generator.check.calendar.obligations import least_display
from generator.core.language import _
from generator.core.values.resource import ONLINE
from generator.core.values.village import Village
from generator.desk.pages.board.entries import Button, correction_button
from generator.desk.pages.board.states import KnownPublication, State
from generator.desk.pages.views.contacts_view import village_of
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.record_status import RecordKey, RecordStatus
from generator.desk.stores.table_location import TablePath, parse_table_path
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.submissions.submission import (
    EVERY_KIND,
)
from generator.desk.web.app_context import AppContext


@dataclass(frozen=True, slots=True)
class PublishedTable:
    """One table of an approved submission; ``number`` counts the submission's paths.

    ``page`` is the address of its page below the public site.
    """

    number: int
    location: TablePath
    record: RecordStatus
    state: State
    page: str

    @property
    def correction(self) -> Button:
        """Return the button that begins a correction of it."""
        return correction_button(_("Correct a mistake"), self.location.village, self.record)


@dataclass(frozen=True, slots=True)
class PostingProposal:
    """What the form for a posting begins with; ``basis`` is the rule that asks for ``least`` days."""

    fields: Mapping[str, str]
    least: int
    basis: str


def published_tables(
    context: AppContext, snapshot: CountySnapshot, submission: Submission, proof: KnownPublication
) -> list[PublishedTable]:
    """Return the tables of an approved submission as they are on record now."""
    tables = []
    by_village: dict[str, Mapping[RecordKey, RecordStatus]] = {}
    for number, path in enumerate(submission.paths):
        location = parse_table_path(path, snapshot)
        if location is None:
            continue
        village = location.village
        if village.folder not in by_village:
            by_village[village.folder] = context.statuses.of(village, snapshot, context.day(snapshot))
        record = by_village[village.folder].get((location.item.name, location.stem))
        if record is not None and record.name:
            page = f"{village.slug}/{location.item.name}/" if record.is_nil else location.address
            state = proof.state_of(village, record, submission)
            tables.append(PublishedTable(number, location, record, state, page))
    return tables


def revert_lag(context: AppContext, submission: Submission, proof: KnownPublication) -> State | None:
    """Return why the site has not followed a submission's revert; None unless that is known to be so."""
    if proof.release is None or submission.state is not SubmissionStatus.UNDONE or not submission.commit:
        return None
    snapshot = context.snapshot()
    states = list[State | None]()
    for path in submission.paths:
        if village := village_of(path, snapshot):
            states.append(proof.state_of_contacts(village, submission))
        elif location := parse_table_path(path, snapshot):
            village = location.village
            key = (location.item.name, location.stem)
            record = context.statuses.of(village, snapshot, context.day(snapshot)).get(key)
            if record is not None and record.name and not record.is_held_back:
                states.append(proof.state_of(village, record, None))
            else:
                states.append(proof.state_of_absent(village, key))
    lag = next((state for state in states if state not in (None, State.LIVE, State.HELD)), None)
    return State.WITHDRAWING if lag is State.PUBLISHING else lag


def unposted_beside(context: AppContext, submission: Submission, village: Village) -> dict[str, list[str]]:
    """Return the titles of a village's other tables that lack a posting, by their submission's short name."""
    snapshot = context.snapshot()
    records = context.statuses.last(village)
    listed = context.office.beside(submission, EVERY_KIND)
    seen = {path for pending in listed if pending.is_request and pending.is_open for path in pending.paths}
    by_table: dict[str, list[str]] = {}
    for other in listed:
        if other.state is not SubmissionStatus.LANDED or other.is_request:
            continue
        for path in sorted(set(other.paths) - seen):
            if (
                other.name != submission.name
                and context.folders_of(other) == {village.folder}
                and (location := parse_table_path(path, snapshot))
            ):
                record = records.get((location.item.name, location.stem))
                if record and record.is_unposted and not record.is_nil:
                    by_table.setdefault(submission_slug(other.name), []).append(location.title)
        seen.update(other.paths)
    return by_table


def posting_proposal(
    context: AppContext, snapshot: CountySnapshot, tables: Sequence[PublishedTable]
) -> PostingProposal:
    """Return a posting from today, for as long as the statutes ask, where the village last posted.

    A posting that is on record is proposed as it is, but "online only" is never proposed as a place.
    """
    today = context.day(snapshot)
    village = tables[0].location.village
    least, basis = max(
        least_display(table.record.item, village.kind, snapshot.config, today) for table in tables
    )
    lines = [
        record.line
        for record in context.statuses.last(village).values()
        if record.line and record.line.location not in ("", ONLINE)
    ]
    newest = max(lines, key=lambda line: line.posted_from or date.min, default=None)
    fields = {
        "posted_from": today.isoformat(),
        "posted_to": (today + timedelta(days=least - 1)).isoformat() if least else "",
        "place": newest.location if newest else "",
    }
    if (line := tables[0].record.line) and line.posted_from:
        days = {"posted_from": str(line.posted_from), "posted_to": str(line.posted_to or "")}
        fields |= days
        if line.location != ONLINE:
            fields["place"] = line.location
    return PostingProposal(fields, least, basis)

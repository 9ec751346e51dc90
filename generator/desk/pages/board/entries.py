"""Turns a village's records, submissions and drafts into the entries of the board.

A table is "owed" while it is due and has no record, and "on record" once it has one. A "nil" report (本期无)
declares that a period had nothing to publish. A "request" is a posting or a revert that needs a reviewer's
signature. A ``RecordKey`` is an item and a file stem, such as ("finance", "2026-03"). ``proof`` is what the
desk knows of the public site.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from enum import StrEnum

from generator.core.language import (
    N_,
    _,
    join_list,
    join_texts,
    ngettext,
    pgettext,
    translate_message,
    translate_term,
    with_label,
)
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import user_language
from generator.core.values.fixed_reasons import worded_reason
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period, read_stem
from generator.core.values.village import Village
from generator.desk.accounts.rights import Action
from generator.desk.pages.board.public_links import readers_link
from generator.desk.pages.board.states import KnownPublication, State
from generator.desk.pages.clerk.rows.take_up import missing_rows
from generator.desk.pages.clerk.submitting.barred_months import why_barred
from generator.desk.pages.clerk.submitting.same_day_events import content_of, is_draft_of, is_same_event
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.follow_ups import FollowUpKind
from generator.desk.stores.record_status import RecordKey, RecordStatus
from generator.desk.stores.row_drafts import is_row, is_typed
from generator.desk.stores.table_location import is_event
from generator.desk.stores.uploads import KEPT_DAYS, Upload
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.submissions.submission import SubmissionKind
from generator.desk.web.app_context import AppContext
from generator.read.folders.find_files import LEDGER
from generator.read.folders.stored_files import record_key
from generator.read.record_path import numbered_subject, stored_subject
from generator.render.parts.number_text import month_day
from generator.render.parts.roles import canonical_role, role_text

# What the board says of a request that waits, and of one that was returned.
_REQUEST_TASKS = {
    SubmissionKind.REVERT: (N_("A revert awaits a signature"), N_("Request to withdraw sent back")),
    SubmissionKind.POSTING: (N_("The posting dates await a signature"), N_("Posting sent back")),
}


class Turn(StrEnum):
    """Who has to act next."""

    CLERK = "clerk"
    SUPERVISOR = "supervisor"
    SERVER = "server"
    NOBODY = "nobody"
    IDLE = "idle"  # of a village that has no table to show, so that nothing is done either


@dataclass(frozen=True, slots=True)
class Button:
    """A link, or with ``fields`` a form to post. A form that ``takes_files`` opens the file chooser."""

    label: str
    url: str
    fields: Mapping[str, str] | None = None
    takes_files: bool = False


@dataclass(frozen=True, slots=True)
class BoardEntry:
    """One table in one state."""

    title: str
    state: State
    turn: Turn = Turn.NOBODY
    note: str = ""
    # The page that shows the table.
    url: str = ""
    # Does the next step.
    button: Button | None = None
    # None for a draft whose tables are not recognised yet.
    item: DisclosureItem | None = None
    # Decides in which month the entry is listed.
    day: date = date.max
    # A sentence to send to the person whose turn it is.
    reminder: str = ""
    # What is to be done, if the state does not say so.
    task: str = ""
    period: Period | None = None
    # The page on which an owed table can be declared 本期无.
    nil_url: str = ""
    # Begins a correction of a table on record, where nothing else is to be done about it.
    correction: Button | None = None

    @property
    def is_pressing(self) -> bool:
        """Return whether it is shown whatever month is chosen."""
        return self.turn is not Turn.NOBODY or self.state is State.HELD


@dataclass(slots=True)
class VillageWork:
    """A village's submissions and drafts by table; the key is None where no table is known."""

    submissions: dict[RecordKey | None, list[Submission]] = field(default_factory=dict)
    drafts: dict[RecordKey | None, list[Upload]] = field(default_factory=dict)
    # The latest posting and revert of each approved submission, by its name, unless they are signed.
    requests: dict[tuple[str, SubmissionKind], Submission] = field(default_factory=dict)


def work_by_village(
    snapshot: CountySnapshot, submissions: Sequence[Submission], drafts: Sequence[Upload]
) -> dict[str, VillageWork]:
    """Return the work by village folder, newest first; under "" is what belongs to no known village."""
    folders = {village.folder for village in snapshot.county.villages}
    work: dict[str, VillageWork] = {}
    latest: dict[tuple[str, SubmissionKind], Submission] = {}

    def locate(path: str) -> tuple[VillageWork, RecordKey | None]:
        parsed = stored_subject(path, snapshot.config)
        folder = parsed.village if parsed.village in folders else ""
        key = (parsed.name, parsed.stem) if folder and parsed.item else None
        return work.setdefault(folder, VillageWork()), key

    # Open submissions count as the newest, because the moment of a returned one is that of its return.
    newest_first = sorted(
        submissions, key=lambda submission: (submission.is_open, submission.moment), reverse=True
    )
    for submission in newest_first:
        for path, about in zip(submission.paths, submission.about, strict=True):
            if not submission.is_request:
                village_work, key = locate(path)
                village_work.submissions.setdefault(key, []).append(submission)
            elif (
                latest.setdefault((about, submission.kind), submission) is submission
                and not submission.commit
            ):
                locate(path)[0].requests[about, submission.kind] = submission
    for upload in drafts:
        located = [locate(path) for path in upload.found.paths if path not in upload.given_up]
        if not located:
            named = (hints.village for hints in (upload.hints, *upload.sheets.values()))
            village = snapshot.county.village_named(next(filter(None, named), ""))
            given_up = [(locate(path)[0], None) for path in upload.found.paths[:1]]
            located += given_up or [(work.setdefault(village.folder if village else "", VillageWork()), None)]
        for village_work, key in located:
            village_work.drafts.setdefault(key, []).append(upload)
    return work


def _is_superseded(
    upload: Upload,
    key: RecordKey | None,
    submissions: Sequence[Submission],
    records: Mapping[RecordKey, RecordStatus],
) -> bool:
    """Return whether a draft's table was handed in another way since; a typed row only adds to its table."""
    if is_row(upload):
        return False
    if key is None:
        return (
            bool(upload.found.paths)
            and not upload.found.problem
            and set(upload.found.paths) <= set(upload.given_up)
        )
    if upload.found.is_published and not upload.found.problem and key in records and records[key].name:
        return True
    record = records.get(key)
    ending = f"/{key[0]}/{key[1]}"
    digests = [digest for path, digest in upload.seen.items() if record_key(path).endswith(ending)]
    # The table did not exist when the draft saw it (an empty digest), and it exists now.
    if record is not None and record.name and not record.is_nil and digests and not any(digests):
        return True
    standing = (SubmissionStatus.WAITING, SubmissionStatus.LANDED)
    # A nil report (本期无) has no table, and so supersedes no draft.
    tables = (
        submission
        for submission in submissions
        if not any(f"{ending}." in path for path in submission.nil_paths)
    )
    return any(table.state in standing and table.moment > upload.begun for table in tables)


def record_title(item: DisclosureItem, stem: str, stated: Period | None = None) -> str:
    """Return the period and the subject of a record, without its village."""
    filed, slug = read_stem(stem)
    period = stated or filed
    return join_texts(" ", (period.title, translate_term(numbered_subject(item, slug))))


def correction_button(label: str, village: Village, record: RecordStatus) -> Button:
    """Return the button that begins a draft from a record."""
    url = "/documents" if record.item.is_document else "/works/correction"
    return Button(label, url, {"village": village.slug, "item": record.item.name, "stem": record.stem})


class EntryMaker:
    """Makes the entries that the person at the desk may see, with the buttons that she may press."""

    def __init__(self, context: AppContext, snapshot: CountySnapshot, proof: KnownPublication) -> None:
        self._context = context
        self._snapshot = snapshot
        self._proof = proof
        self._today = context.day(snapshot)
        self._follow_ups = context.follow_ups()
        self._reads = context.may(Action.READ)
        self._prepares = context.may(Action.PREPARE)
        self._approves = context.may(Action.APPROVE)

    def of_village(self, village: Village, work: VillageWork, month: Period) -> list[BoardEntry]:
        """Return the entries of ``month`` and the pressing ones of any other, the most pressing first."""
        records = self._context.status_of(village)
        in_progress = self._in_progress(village, work, records)
        entries = [entry for group in in_progress.values() for entry in group]
        busy = {key for key, group in in_progress.items() if any(entry.is_pressing for entry in group)}
        for key, record in records.items():
            is_in_month = month.start <= record.last_day <= month.end
            # A record without a file name is a table that is still owed.
            if not record.name:
                if key not in busy:
                    entries.append(self._owed(village, record))
            elif is_in_month or record.error or record.disagreement or key in work.submissions:
                submissions = work.submissions.get(key, ())
                landed = next(
                    (submission for submission in submissions if submission.state is SubmissionStatus.LANDED),
                    None,
                )
                entry = self._on_record(village, record, landed, work)
                if key in busy and entry.turn is Turn.CLERK:
                    entry = replace(entry, turn=Turn.NOBODY, button=None, task="")
                if key in busy:
                    entry = replace(entry, correction=None)
                if is_in_month or entry.is_pressing:
                    entries.append(entry)
        entries += self._still_served(village, work, records)
        return sorted(entries, key=lambda entry: (entry.state.rank, entry.day))

    def _still_served(
        self, village: Village, work: VillageWork, records: Mapping[RecordKey, RecordStatus]
    ) -> Iterator[BoardEntry]:
        """Yield what villagers can still see, although it is reverted, missing or held back."""
        for key in dict.fromkeys((*records, *work.submissions)):
            record = records.get(key) if key else None
            if key is None or (record is not None and record.name and not record.is_held_back):
                continue
            if state := self._proof.state_of_absent(village, key):
                entry = BoardEntry(
                    "",
                    state,
                    Turn.SERVER,
                    _("This should no longer be public, but villagers can still see it"),
                )
                yield self._for_table(entry, key, {})

    def without_village(self, work: VillageWork) -> list[BoardEntry]:
        """Return the entries of the work that belongs to no known village."""
        return [entry for group in self._in_progress(None, work, {}).values() for entry in group]

    def count_waiting(self, work: VillageWork, turn: Turn) -> int:
        """Return how many drafts and submissions wait for ``turn``; no record is read."""
        turns = [Turn.SUPERVISOR for request in set(work.requests.values()) if request.is_open]
        return [*turns, *(entry.turn for entry in self.without_village(work))].count(turn)

    def _in_progress(
        self, village: Village | None, work: VillageWork, records: Mapping[RecordKey, RecordStatus]
    ) -> dict[RecordKey | None, list[BoardEntry]]:
        by_table: dict[RecordKey | None, list[BoardEntry]] = {}
        for key in {**work.drafts, **work.submissions}:
            drafts = work.drafts.get(key, ())
            submissions = work.submissions.get(key, ())
            entries = [
                self._old_draft(upload, is_given_up=key is None)
                if self._is_old(upload, key, submissions, records)
                else self._draft(upload)
                for upload in drafts
            ]
            entries += [
                self._waiting(pending, submissions, village) for pending in submissions if pending.is_open
            ]
            for submission in submissions:
                if submission.is_sent_back and not self._is_followed(submission, key, submissions, drafts):
                    entries += self._returned(submission)
            if key and village:
                entries = [self._for_table(entry, key, records) for entry in entries]
            if entries:
                by_table[key] = entries
        return by_table

    def _event_item(self, key: RecordKey | None) -> DisclosureItem | None:
        """Return the item of ``key`` if it is one of events, of which several may share a date."""
        item = self._snapshot.config.catalogue.versions[key[0]][-1] if key else None
        return item if item and is_event(item) else None

    def _content(self, submission: Submission, key: RecordKey) -> bytes:
        return content_of(self._context, submission, f"/{key[0]}/{key[1]}")

    def _is_old(
        self,
        upload: Upload,
        key: RecordKey | None,
        submissions: Sequence[Submission],
        records: Mapping[RecordKey, RecordStatus],
    ) -> bool:
        """Return whether a draft is superseded; that of an event only by the same event."""
        if not _is_superseded(upload, key, submissions, records):
            return False
        item = self._event_item(key)
        if key is None or item is None or upload.found.is_published:
            return True
        standing = (SubmissionStatus.WAITING, SubmissionStatus.LANDED)
        return upload.document is not None and any(
            is_draft_of(item, upload.document, self._content(submission, key))
            for submission in submissions
            if submission.state in standing
        )

    def _is_followed(
        self,
        returned: Submission,
        key: RecordKey | None,
        others: Sequence[Submission],
        drafts: Sequence[Upload],
    ) -> bool:
        """Return whether later work replaces a returned submission; it never replaces recent typed rows."""
        is_recent = self._context.clock() - returned.moment <= timedelta(days=KEPT_DAYS)
        # ``others`` are the submissions of the same table, newest first.
        is_followed = returned is not others[0]
        if key is None:
            return is_followed
        newer_drafts = [draft for draft in drafts if draft.begun >= returned.moment]
        if not is_followed and not newer_drafts:
            return False
        item = self._event_item(key)
        if item and not returned.nil_paths:
            ours = self._content(returned, key)
            later = others[: others.index(returned)]
            is_resubmitted = any(is_same_event(item, ours, self._content(other, key)) for other in later)
            drafts_of_event = (is_draft_of(item, draft.document, ours) for draft in newer_drafts)
            if not is_resubmitted and not any(drafts_of_event):
                return False
        return not (is_recent and is_typed(self._context.office, returned))

    def _for_table(
        self, entry: BoardEntry, key: RecordKey, records: Mapping[RecordKey, RecordStatus]
    ) -> BoardEntry:
        item = self._snapshot.config.catalogue.versions[key[0]][-1]
        record = records.get(key)
        period = read_stem(key[1])[0]
        day = record.last_day if record else min(period.end, self._today)
        is_late = record is not None and not record.name and self._days_late(record) > 0
        note = join_texts(
            " · ", filter(None, (entry.note, self._deadline(record) if record and is_late else ""))
        )
        return replace(entry, title=record_title(item, key[1]), item=item, period=period, day=day, note=note)

    def _draft(self, upload: Upload) -> BoardEntry:
        url = f"/works/{upload.key}"
        name = self._draft_name(upload)
        problem = _draft_problem(upload)
        note = with_label(name, problem or _("not submitted yet"))
        button = Button(_("Continue") if upload.document is None else _("Continue writing"), url)
        return BoardEntry(
            _("Begun on {day}").format(day=month_day(self._context.dated(upload.begun).date())),
            State.DRAFT,
            Turn.CLERK,
            note,
            url,
            button,
        )

    def _old_draft(self, upload: Upload, *, is_given_up: bool) -> BoardEntry:
        text = _("{name}: another version of this table was submitted; open the draft to discard it")
        if upload.found.is_published:
            text = _("{name}: equal to what was published when last opened; open it to discard it")
        if is_given_up:
            text = _("{name}: submitted, or given up; open it to submit it after all or to discard it")
        note = text.format(name=self._draft_name(upload))
        return replace(self._draft(upload), state=State.OLD_DRAFT, turn=Turn.NOBODY, note=note, button=None)

    def _draft_name(self, upload: Upload) -> str:
        names = list(upload.files)
        if upload.document is None and names:
            return names[0] + (
                _(" and others, {count} files in total").format(count=len(names)) if len(names) > 1 else ""
            )
        versions = self._snapshot.config.catalogue.versions.get(upload.hints.item)
        if not versions:
            return next(iter(names), _("Draft"))
        heading = (upload.document or {}).get(versions[-1].schema.name_of("lead") or "", "")
        return heading or translate_term(versions[-1].title)

    def _waiting(
        self, submission: Submission, of_table: Sequence[Submission], village: Village | None
    ) -> BoardEntry:
        title = join_list(submission.titles)
        url = f"/review/{submission_slug(submission.name)}" if self._reads else ""
        if submission.answer:
            button = Button(pgettext("button", "Open"), url) if self._approves else None
            reminder = self._reminder(_("{title}; please have a look: {link}"), title, url)
            return BoardEntry(
                title,
                State.TAKEN_BACK,
                Turn.SUPERVISOR,
                worded_reason(submission.answer),
                url,
                button,
                reminder=reminder,
            )
        if submission.state is SubmissionStatus.STALE:
            note = _("The table has changed since this was submitted; withdraw or return it")
            standing = (SubmissionStatus.WAITING, SubmissionStatus.LANDED)
            has_later = any(
                other_submission.state in standing and other_submission.moment >= submission.moment
                for other_submission in of_table
            )
            if len(submission.paths) > 1 and not has_later:
                note = _(
                    "A table submitted with this one has changed or was submitted again, so this one is no "
                    "longer reviewed and does not count as submitted; withdraw it and submit it again"
                )
            elif submission.replaced_by:
                text = _(
                    "{role} submitted another in its place; "
                    "this one will not be reviewed, so withdraw it or send it back"
                )
                note = text.format(role=role_text(submission.replaced_by))
            return BoardEntry(
                title,
                State.STALE,
                Turn.CLERK,
                note,
                url,
                Button(pgettext("button", "Open"), url) if url else None,
            )
        if village and (problem := why_barred(self._context, submission, village)):
            return self._barred(submission, problem, url)
        days = (self._context.clock().date() - submission.moment.date()).days
        note = (
            _("Not reviewed yet; days since submission: {days}").format(days=days)
            if days > 0
            else _("Submitted today")
        )
        button = Button(_("Review it"), url) if self._approves else None
        reminder = self._reminder(_("{title} is submitted; please review it: {link}"), title, url)
        return BoardEntry(title, State.WAITING, Turn.SUPERVISOR, note, url, button, reminder=reminder)

    def _barred(self, submission: Submission, problem: str, url: str) -> BoardEntry:
        entry = BoardEntry(join_list(submission.titles), State.BARRED, Turn.CLERK, url=url)
        if self._reads:
            note = _(
                "Another month's ledger changed after this one was submitted. "
                "Fix it and submit it again: {problem}"
            ).format(problem=problem)
            entry = replace(entry, note=note)
        if self._prepares:
            take_up = f"/submissions/{submission_slug(submission.name)}/take-up"
            entry = replace(entry, button=Button(_("Reopen and edit"), take_up, {"withdraw": "1"}))
        return entry

    def _reminder(self, sentence: str, title: str, url: str) -> str:
        county_desk = self._context.county_desk
        if county_desk is None or not self._prepares:
            return ""
        return sentence.format(title=title, link=county_desk.address + url)

    def _returned(self, submission: Submission) -> Iterator[BoardEntry]:
        name = submission_slug(submission.name)
        if self._context.is_dismissed(submission, self._follow_ups.get(name, FollowUpKind.DISMISSAL)):
            return
        if self._follow_ups.get(name, FollowUpKind.TAKE_UP) or self._is_made_good(submission):
            return
        account = self._context.account
        if account and account.role.label == canonical_role(submission.withdrawn_by):
            return
        entry = BoardEntry(join_list(submission.titles), State.RETURNED, Turn.CLERK)
        if self._reads:
            text = (
                _("Withdrawn by {role}: “{reason}”")
                if submission.withdrawn_by
                else _("Returned because: “{reason}”")
            )
            note = text.format(
                role=role_text(submission.withdrawn_by), reason=worded_reason(submission.answer)
            )
            button = (
                Button(_("Go on correcting"), f"/submissions/{name}/take-up", {}) if self._prepares else None
            )
            entry = replace(entry, note=note, url=f"/done/{name}", button=button)
        yield entry

    def _is_made_good(self, returned: Submission) -> bool:
        """Return whether all its typed rows have been handed in again."""
        return is_typed(self._context.office, returned) and not any(missing_rows(self._context, returned))

    def _owed(self, village: Village, record: RecordStatus) -> BoardEntry:
        line = {"line.village": village.slug, "line.item": record.item.name, "line.period": record.stem}
        button = Button(_("Submit tables"), "/works", line, takes_files=True)
        if self._context.has_packet and record.item.name == LEDGER:
            # The packet keeps a bank statement among the files out of the draft.
            button = replace(button, url="/packet", fields={**line, "month": record.period.text})
        if record.item.is_document:
            button = Button(
                _("Start writing"), "/documents", {"village": village.slug, "item": record.item.name}
            )
        return BoardEntry(
            record_title(record.item, record.stem, record.stated_period),
            State.OVERDUE if self._days_late(record) > 0 else State.DUE,
            Turn.CLERK,
            self._deadline(record),
            button=button if self._prepares else None,
            item=record.item,
            period=record.period,
            day=record.last_day,
            nil_url=f"/nil?village={village.slug}&period={record.item.name}/{record.period.text}",
        )

    def _days_late(self, record: RecordStatus) -> int:
        return (self._today - record.due.day).days if record.due and record.due.is_binding else 0

    def _deadline(self, record: RecordStatus) -> str:
        if record.due is None:
            return ""
        day = month_day(record.due.day)
        days_late = self._days_late(record)
        if days_late > 0:
            return ngettext(
                "Due by {day}; {days} day overdue", "Due by {day}; {days} days overdue", days_late
            ).format(day=day, days=days_late)
        return (
            _("Must be published by {day}") if record.due.is_binding else _("Should be published by {day}")
        ).format(day=day)

    def _on_record(
        self, village: Village, record: RecordStatus, landed: Submission | None, work: VillageWork
    ) -> BoardEntry:
        state = self._proof.state_of(village, record, landed)
        url = f"/done/{submission_slug(landed.name)}" if landed and self._reads else ""
        title = record_title(record.item, record.stem, record.stated_period)
        entry = BoardEntry(title, state, url=url, item=record.item, period=record.period, day=record.last_day)
        if record.disagreement and state in (State.LIVE, State.APPROVED, State.FILED):
            state = State.HELD
            entry = replace(entry, state=state)
        if state is State.HELD:
            button = correction_button(_("Correct"), village, record) if self._prepares else None
            notes = [record.error or record.disagreement] if self._reads else []
            if self._proof.is_kept_online(village, record):
                notes.append(_("The published version is still online"))
            return replace(entry, turn=Turn.CLERK, note=join_texts(" · ", notes), button=button)
        if state is State.UNSENT:
            note = _("Approved; villagers see it once it is sent")
            return replace(
                entry, turn=Turn.CLERK, note=note, button=Button(pgettext("link", "Send"), "/done#send")
            )
        if record.is_nil and state in (State.LIVE, State.APPROVED):
            entry = replace(entry, state=State.NIL)
        if landed is not None and (with_task := self._with_task(entry, record, landed, work)):
            return with_task
        if state in (State.PUBLISHING, State.REFUSED, State.ROLLED_BACK):
            return replace(entry, turn=Turn.SERVER, note=_("The public page does not show this version yet"))
        if not url and entry.state is State.LIVE and self._reads:
            page = f"{village.slug}/{record.item.name}/{record.stem}/"
            entry = replace(entry, url=readers_link(self._snapshot.config.settings, page))
        if self._prepares and not record.is_nil:
            entry = replace(entry, correction=correction_button(_("Correct a mistake"), village, record))
        last = record.posting.posted_to if record.posting else None
        is_on_board = last is not None and last >= self._today
        return (
            replace(entry, note=_("Posted until {day}").format(day=month_day(last))) if is_on_board else entry
        )

    def _with_task(
        self, entry: BoardEntry, record: RecordStatus, landed: Submission, work: VillageWork
    ) -> BoardEntry | None:
        """Return the entry with a revert or a posting that somebody has to attend to; None without one."""
        for kind, (waits, is_returned) in _REQUEST_TASKS.items():
            asked = work.requests.get((landed.name, kind))
            if asked is None:
                continue
            if asked.posting and not record.is_unposted and not asked.is_again:
                continue
            name = submission_slug(asked.name)
            url = f"/review/{name}"
            if asked.is_open:
                reminder = self._reminder(
                    _("{title}; please have a look: {link}"),
                    join_texts(" ", (join_list(asked.titles), translate_message(waits))),
                    url,
                )
                button = Button(_("Sign"), url) if self._approves else None
                return replace(
                    entry,
                    turn=Turn.SUPERVISOR,
                    task=translate_message(waits),
                    button=button,
                    reminder=reminder,
                )
            if asked.state is SubmissionStatus.RETURNED and not self._follow_ups.get(
                name, FollowUpKind.DISMISSAL
            ):
                button = Button(pgettext("button", "Open"), url) if self._prepares else None
                return replace(entry, turn=Turn.CLERK, task=translate_message(is_returned), button=button)
        if not record.owes_posting(self._snapshot.config) or entry.state not in (State.LIVE, State.APPROVED):
            return None
        task = (
            _("The posting of the correction is not recorded yet")
            if record.posting
            else _("The posting date is not recorded")
        )
        button = Button(_("Register a posting"), f"{entry.url}#wall") if self._prepares else None
        return replace(entry, turn=Turn.CLERK, task=task, button=button)


def _draft_problem(upload: Upload) -> str:
    """Return a draft's first error for its reader. Drafts of earlier releases have no English text."""
    summary = upload.found
    reader = user_language()
    if not summary.problem or reader is None or reader.code != ENGLISH:
        return summary.problem
    return summary.english_problem or _("Something still needs fixing")

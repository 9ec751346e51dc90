"""Builds the views of one flag: an entry of the worklist, and the full view with its rows.

A flag is *gone* if it was asked about but is no longer raised. A *gap* only reports a missing link.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from decimal import Decimal, InvalidOperation

from generator.audit.flags.flag_log import (
    FlagState,
    FlagStatus,
    GoneFlag,
    Step,
    StepKind,
    file_store,
)
from generator.audit.flags.ordered_notes import said_of_gaps
from generator.audit.flags.unseen_records import months_named
from generator.audit.pages.page_text import page_text
from generator.audit.pages.public_address import public_address
from generator.audit.pages.worklist import Question, Worklist
from generator.audit.pages.worklist_addresses import Addresses
from generator.audit.pages.worklist_views import (
    DetailView,
    EntryView,
    FlaggedReceiptView,
    FlaggedRowView,
    GapsView,
    GoneView,
    PageLink,
    StepView,
)
from generator.core.language.stored_notes import translatable_note
from generator.core.language.translate import (
    N_,
    NP_,
    _,
    current_language,
    desk_term,
    in_current_language,
    lazy_messages,
    ngettext,
    translate_message,
    translate_term,
)
from generator.core.values.flag import FlaggedRow, in_file_order
from generator.core.values.period import Period
from generator.read.registers.receipt_store import look_up
from generator.render.parts.number_text import amount, capitalised, day
from generator.render.parts.roles import role_text

_STATE_LABELS = {
    FlagState.OPEN: N_("Not asked"),
    FlagState.ASKED: N_("Unanswered"),
    FlagState.ANSWERED: N_("Answered"),
    FlagState.CLOSED: N_("closed"),
    FlagState.UNKNOWN: N_("Question status unknown"),
}
_STEP_LABELS = {
    StepKind.ASK: N_("Asked"),
    StepKind.REMIND: N_("Reminder sent"),
    StepKind.ANSWER: NP_("by the village", "Answer"),
    StepKind.CLOSE: N_("Reason for closing"),
}
_ANSWER_DAYS = 15
_ROWS_IN_LINE = 3
MOST_ROWS = 60


class QuestionViews:
    """Makes the views of a worklist's questions."""

    def __init__(self, worklist: Worklist, addresses: Addresses) -> None:
        self._worklist, self._to = worklist, addresses
        self._entries: dict[str, EntryView] = {}
        self._cells: dict[tuple[str, str, str], tuple[str, str]] = {}

    def entry(self, question: Question) -> EntryView:
        """Return a flag's entry, which is cached because it appears in several lists."""
        name = question.flag.id
        if name not in self._entries:
            self._entries[name] = self._entry(question, name)
        return self._entries[name]

    def _entry(self, question: Question, name: str) -> EntryView:
        flag = question.flag
        village = question.village
        status = question.status
        rule = self._worklist.rules[flag.name]
        url = self._to.flag(question)
        rows = self.rows(question)
        numbered = _numbered(rows)
        first = rows[:_ROWS_IN_LINE]
        links = [
            PageLink(self._row_title(question, row), f"{url}#{name}-{number}")
            for number, row in numbered
            if row in first
        ]
        if len(rows) > _ROWS_IN_LINE:
            unlisted = len(rows) - _ROWS_IN_LINE
            more = ngettext("and {count} more row", "and {count} more rows", unlisted).format(count=unlisted)
            further = next((number for number, row in numbered if row not in first), 1)
            links.append(PageLink(more, f"{url}#{name}-{further}"))
        is_replied = status.state in (FlagState.ANSWERED, FlagState.CLOSED)
        last_reply = self._step(village.slug, status.steps[-1]) if is_replied else None
        lead = next((row.lead for row in rows if row.lead), "")
        return EntryView(
            url=f"{url}#{name}",
            village=PageLink(self._worklist.names[village.slug], self._to.village(village.slug)),
            township=self._worklist.townships.get(village.township, ""),
            amount=amount(flag.amount) if flag.amount else "",
            question=translate_message(rule.question),
            rule=PageLink(translate_message(rule.title), self._to.rule(flag.name)),
            message=page_text(flag.message),
            innocent=translate_message(rule.innocent),
            rows=links,
            state=status.state.value,
            state_title=in_current_language(status.reopening) or state_label(status.state),
            age=self._age(question),
            is_overdue=_is_overdue(status.state, status.age(self._worklist.as_of)),
            note=page_text(status.note),
            last=last_reply,
            button=self._to.button(question),
            lead=lead,
            details=tuple(map(page_text, flag.details)),
        )

    def gaps(self, slug: str, most: int | None = None) -> GapsView:
        """Return the summary of a village's gaps, listing at most ``most`` of them."""
        gaps = self._worklist.gaps[slug]
        village = PageLink(self._worklist.names[slug], self._to.village(slug))
        entries = [self.entry(gap) for gap in gaps[:most]]
        return GapsView(village, said_of_gaps([gap.flag for gap in gaps]), entries, len(gaps) - len(entries))

    def _step(self, slug: str, step: Step, *, is_old: bool = False) -> StepView:
        title = translate_message(_STEP_LABELS[step.kind]) + (_(" (before the change)") if is_old else "")
        store = file_store(self._worklist.villages[slug], self._worklist.private)
        stored = (look_up(store, sha256) for sha256 in step.files)
        files = [
            self._to.answer_file(slug, answer_file) if answer_file.is_sound else "" for answer_file in stored
        ]
        return StepView(title, day(step.day), role_text(step.by), step.text, files)

    def rows(self, question: Question) -> list[FlaggedRow]:
        """Return a flag's rows, less those of villages that the reader may not see."""
        return [row for row in question.flag.rows if row.village in self._worklist.villages]

    def _row_title(self, question: Question, row: FlaggedRow) -> str:
        table = in_current_language(row.title)
        if row.village != question.village.slug:
            gap = " " if current_language() else ""
            table = self._worklist.names[row.village] + gap + table
        if row.is_in_table and row.line and not self._worklist.catalogue.versions[row.item][-1].is_document:
            return _("{table}, no. {number}").format(table=table, number=row.key)
        return _("{table}, line {line}").format(table=table, line=row.line) if row.line else table

    def _age(self, question: Question) -> str:
        status, today = question.status, self._worklist.as_of
        days = status.age(today)
        if status.state is FlagState.CLOSED:
            return _("Closed on {day}").format(day=day(status.steps[-1].day))
        if days is None:
            since = question.flag.day
            if since >= today:
                return ""
            elapsed = (today - since).days
            if question.flag.is_dated:
                text = ngettext("Happened {days} day ago", "Happened {days} days ago", elapsed)
            else:
                text = ngettext(
                    "The records end on {day}, {days} day ago",
                    "The records end on {day}, {days} days ago",
                    elapsed,
                )
            return text.format(days=elapsed, day=day(since))
        return _since_asked(status.state, days)

    def detail(self, question: Question, *, is_for_village: bool = False) -> DetailView:
        """Return a flag in full; the village is shown no more than it needs to answer."""
        flag = question.flag
        status = question.status
        rows = self.rows(question)
        entry = self.entry(question)
        if is_for_village:
            entry = entry._replace(rule=PageLink(entry.rule.title, ""), note="")
            look_at = ""
            steps = [step for step in status.all_steps if step.kind is not StepKind.CLOSE]
        else:
            look_at = translate_message(self._worklist.rules[flag.name].look_at)
            steps = list(status.all_steps)
        name = flag.id
        return DetailView(
            anchor=name,
            reference=_("{id} (digest {digest})").format(id=name, digest=flag.digest),
            entry=entry,
            look_at=look_at,
            rows=[
                self._row_view(question, row, f"{name}-{number}", is_for_village=is_for_village)
                for number, row in _numbered(rows)
            ],
            left_out=len(flag.rows) - len(rows[:MOST_ROWS]),
            steps=[self._step(flag.village, step, is_old=step in status.old_steps) for step in steps],
        )

    def _row_view(
        self, question: Question, row: FlaggedRow, anchor: str, *, is_for_village: bool
    ) -> FlaggedRowView:
        has_link = row.is_in_table and not is_for_village
        public = self._worklist.public
        # The link opens the record's page, because a row's key today need not be its anchor there.
        page = f"{row.village}/{row.item}/{row.stem}/"
        return FlaggedRowView(
            anchor=anchor,
            title=self._row_title(question, row),
            cells=[self._headed_cell(row.item, column, text) for column, text in row.cells],
            place="" if is_for_village else row.file,
            receipts=[self._receipt(question, sha256) for sha256 in row.receipts],
            url=self._to.row(row) if has_link else "",
            public_url=public_address(page, public) if public and row.is_in_table else "",
        )

    def _headed_cell(self, item: str, column: str, text: str) -> tuple[str, str]:
        """Return a cell's heading and text, which are cached because most values recur."""
        key = (item, column, text)
        if key not in self._cells:
            self._cells[key] = (desk_term(column), self._cell(item, column, text))
        return self._cells[key]

    def _cell(self, item: str, column: str, text: str) -> str:
        """Return a date, number or standard value as pages write it, and free text as it was typed."""
        versions = self._worklist.catalogue.versions.get(item, ())
        fields = [field for version in versions for field in version.all_fields if field.name == column]
        types = {field.type for field in fields}
        # The cell of a deleted row may hold a date or a number that was never valid.
        with suppress(ValueError, InvalidOperation):
            if "date" in types:
                return day(date.fromisoformat(text))
            if types == {"number"}:
                return f"{Decimal(text):,f}"
        return translate_term(text) if any(field.is_standard(text) for field in fields) else text

    def _receipt(self, question: Question, sha256: str) -> FlaggedReceiptView:
        stored = look_up(self._worklist.store, sha256)
        url = self._to.receipt(question.village.slug, stored) if stored.is_sound else ""
        return FlaggedReceiptView(url, stored.kind == "jpg")

    def gone(self, slug: str, flags: Iterable[GoneFlag]) -> list[GoneView]:
        """Return flags of a village that are no longer raised."""
        return [self._gone(slug, gone) for gone in flags]

    def _gone(self, slug: str, gone: GoneFlag) -> GoneView:
        days = FlagStatus(gone.state, gone.asked_on).age(self._worklist.as_of)
        matter = in_current_language(translatable_note(gone.matter))
        with lazy_messages():
            sentence = gone.sentence
        if gone.state is FlagState.OPEN:
            state_title = _("closed before, reopened")
        else:
            state_title = state_label(gone.state)
        return GoneView(
            anchor=gone.id,
            village=PageLink(self._worklist.names[slug], self._to.gone(slug, gone)),
            sentence=page_text(sentence),
            matter=gone.as_asked.replace(gone.matter, matter),
            steps=[self._step(slug, step) for step in gone.steps],
            button=self._to.gone_button(slug, gone),
            heading=_("Asked earlier but no longer listed"),
            state=gone.state.value,
            state_title=state_title,
            age="" if days is None else _since_asked(gone.state, days),
            is_overdue=_is_overdue(gone.state, days),
        )

    def gone_for_village(self, slug: str, gone: GoneFlag) -> GoneView:
        """Return a question whose flag is gone, with no more than the village needs to answer it."""
        rule = self._worklist.rules.get(gone.rule)
        unknown_cause = _(
            "This matter is no longer listed. The rows concerned may have been changed or deleted, "
            "or may be unavailable, or there may have been a later refund, entry, meeting or threshold. The "
            "matter is still open. If anything was changed, explain in your answer what was changed and why."
        )
        return self._gone(slug, gone)._replace(
            heading=translate_message(rule.question) if rule else _("Asked earlier but no longer listed"),
            sentence=page_text(gone.cause) or unknown_cause,
            steps=[self._step(slug, step) for step in gone.steps if step.kind is not StepKind.CLOSE],
            button=None,
        )


def state_label(state: FlagState) -> str:
    """Return the name of a state, as a tab or a badge shows it."""
    return capitalised(translate_message(_STATE_LABELS[state]))


def _is_overdue(state: FlagState, days: int | None) -> bool:
    return state is FlagState.ASKED and (days or 0) > _ANSWER_DAYS


def _since_asked(state: FlagState, days: int) -> str:
    if _is_overdue(state, days):
        return _("Asked {days} days ago, over the {limit}-day limit").format(days=days, limit=_ANSWER_DAYS)
    if not days:
        return _("Asked today")
    return ngettext("Asked {days} day ago", "Asked {days} days ago", days).format(days=days)


def ledger_words(worklist: Worklist, slug: str) -> str:
    """Return a sentence about the months of a village's ledger that the red flags examined."""
    if slug not in worklist.examined:
        return _("It could not be checked this time, so no rules were applied to it.")
    end = worklist.examined[slug].ledger_end
    if end is None:
        if worklist.villages[slug].kind in ("township", "county"):
            return _("These records belong to a township or to the county itself.")
        return _("There is no monthly ledger to check.")
    month = Period.holding(end, "month").title
    if gaps := worklist.examined[slug].gaps:
        return _(
            "The ledger was checked up to {month}; the ledger for {months} is missing or withheld for now."
        ).format(month=month, months=months_named(gaps))
    return _("The ledger was checked up to {month}.").format(month=month)


def _numbered(rows: list[FlaggedRow]) -> list[tuple[int, FlaggedRow]]:
    """Return the rows that a flag shows in full, in their files' order, each with its anchor's number."""
    return list(enumerate(in_file_order(rows[:MOST_ROWS], lambda row: (row.file, row.line)), 1))

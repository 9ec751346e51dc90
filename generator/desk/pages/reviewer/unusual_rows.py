"""Picks what a reviewer should look at twice: reminders, and plain facts about payments."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from generator.core.language import _, pgettext, translate_term
from generator.core.language.translate import translated_as
from generator.core.values.fixed_reasons import FixedReason
from generator.core.values.receipt import ROLE
from generator.core.values.resource import Resource
from generator.desk.pages.clerk.submitting.clerk_reminders import ClerkReminder
from generator.desk.pages.views.table_rows import RowCard
from generator.desk.stores.import_cache import IGNORED_CODES
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.money_sums import MoneySums
from generator.render.village.period.table_warnings import word_notes
from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import LedgerEntry


@dataclass(frozen=True, slots=True)
class Remark:
    """One fact about the row at ``index``, or about the table; ``request`` is what to ask of the clerk."""

    index: int | None
    text: str
    request: str = ""


@dataclass(frozen=True, slots=True)
class Unusual:
    """The remarks on one row, or one remark on the whole table."""

    row: RowCard | None
    remarks: tuple[Remark, ...]


def unusual_in(
    resource: Resource,
    summary: LedgerSummary | None,
    rows: Sequence[RowCard],
    reminded: Iterable[ClerkReminder],
    *,
    keeps_receipts: bool,
    today: date,
) -> tuple[Unusual, ...]:
    """Return what is unusual in a table: reminders first, then payments by their amount."""
    remarks = list(_reminders(resource, rows))
    # Skip the clerk's reminders that the checks have just repeated, because the checks' findings include the
    # values.
    checked = {finding.code for finding in resource.findings}
    remarks += [
        Remark(reminder.index, reminder.text, FixedReason.EXPLAIN.text if reminder.index is not None else "")
        for reminder in reminded
        if reminder.code not in checked
    ]
    if summary is not None and rows:
        remarks += [Remark(index, text) for index, text in word_notes(resource).items()]
        remarks += _after_today(summary.file, today)
        if keeps_receipts and resource.item.schema.name_of(ROLE):
            remarks += _without_receipt(_payments(summary.file), rows)
        remarks += _largest(summary, Ledger([summary.file]))
    grouped: dict[object, list[Remark]] = {}
    for remark in remarks:
        grouped.setdefault(remark if remark.index is None else remark.index, []).append(remark)
    return tuple(
        Unusual(None if group[0].index is None else rows[group[0].index], tuple(dict.fromkeys(group)))
        for group in grouped.values()
    )


def _reminders(resource: Resource, rows: Sequence[RowCard]) -> Iterator[Remark]:
    indexes = {line: index for index, line in enumerate(resource.table.lines[: len(rows)])}
    for finding in resource.findings:
        if not finding.is_error and finding.code not in IGNORED_CODES:
            index = indexes.get(finding.place.line or 0)
            request = FixedReason.EXPLAIN.text if index is not None else ""
            text = finding.message
            line = str(finding.facts.get("line"))
            # A reviewer does not see the lines of the stored file, so a line number is replaced by the row's
            # key.
            if line.isdecimal() and int(line) in indexes:
                other = _("the row “{row}”").format(row=rows[indexes[int(line)]].key)
                text = translated_as(text.replace(_("row {line}").format(line=line), other), text)
            yield Remark(index, text, request)


def _after_today(file: LedgerFile, today: date) -> Iterator[Remark]:
    for entry in file.entries:
        table = entry.row.table
        column = table.schema.name_of("date")
        # An entry without a date counts as of the period's end, which may be after today.
        if entry.day > today and column and table.column(column)[entry.row.index]:
            yield Remark(entry.row.index, _("This entry is dated after today"), FixedReason.EXPLAIN.text)


def _payments(file: LedgerFile) -> list[LedgerEntry]:
    """Return each expense but transfers and reversals, largest first."""
    paid = [entry for entry in file.entries if entry.amount > 0 and not entry.is_income]
    return sorted(paid, key=lambda payment: -payment.amount)


def _without_receipt(payments: Sequence[LedgerEntry], rows: Sequence[RowCard]) -> Iterator[Remark]:
    lacking = [payment.row.index for payment in payments if not rows[payment.row.index].receipts]
    if len(lacking) == len(payments) > 1:
        yield Remark(
            None,
            _("None of the {count} payments has a receipt").format(count=len(lacking)),
            FixedReason.ADD_RECEIPT.text,
        )
    else:
        yield from (
            Remark(index, _("No receipt is attached"), FixedReason.ADD_RECEIPT.text) for index in lacking
        )


def _largest(summary: LedgerSummary, ledger: Ledger) -> Iterator[Remark]:
    """Yield each entity's largest expense or its largest payment of any kind.

    The latter applies if the sums are "neutral": the page calls them money in and out, instead of income and
    spending.
    """
    sums = MoneySums([summary])
    wording = sums.choose(
        _("The period's largest payment {entity}"),
        pgettext("unclassified", "The period's largest payment {entity}"),
    )
    for entity, payment in ledger.largest_payments(with_passing=sums.is_neutral).items():
        owner = translate_term(entity) if len(summary.accounts) > 1 else ""
        yield Remark(payment.row.index, wording.format(entity=owner))

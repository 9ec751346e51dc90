"""Lists what a ledger spent, each payment with the address of its row.

"Passing" money is neither earned nor spent, such as a loan. Sums are "neutral" if they count all money in and
out, because some of it has no standard category; see ``money_sums``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from operator import attrgetter
from typing import NamedTuple

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import _, join_list, with_term
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.spoken_references import row_references
from generator.core.values.table import ZERO
from generator.render.answers.documents import meeting_title, meetings_named
from generator.render.answers.figures import number
from generator.render.answers.named_persons import names_somebody
from generator.render.data.item_ledger import ledger_of
from generator.render.data.ledger_summary import LedgerSummary, category_labels
from generator.render.data.lookups.question_replies import row_anchor
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, day_beside
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import EntryKind, LedgerEntry, Row

# What villagers mean by a large payment: 过万 ("over ten thousand").
LARGE = Decimal(10_000)
# The categories that say nothing of an entry: "other income" and "other spending".
_CATCH_ALL = ("其他收入", "其他支出")
# The column "resolution", which names the meeting that approved a project or a contract.
_DECISION = "决议"
_AMOUNT = attrgetter("amount")


class Payment(NamedTuple):
    """One entry of a ledger's expense or income column."""

    # In yuan. A reversal is negative.
    amount: Decimal
    day: date | None
    label: str
    entity: str
    # The standard category.
    category: str
    # The category under which the sums by category count the entry.
    kind: str
    note: str
    # The entry's address, relative to the village.
    url: str
    resource: Resource
    # The entry's index in its table.
    row: int
    # Whether negative entries of the same ledgers cancel this one.
    is_reversed: bool = False
    # How much of this payment later entries took back.
    refunded: Decimal = ZERO
    # How much was taken back of either this payment or a similar one.
    unplaced: Decimal = ZERO
    # Whether the category says that this is not spending, as with the repayment of a loan.
    is_passing: bool = False
    # Whether this payment may be cancelled, and none like it is left among the same payments.
    is_doubtful: bool = False

    @property
    def place(self) -> tuple[str, int]:
        """Return the entry's file and row index."""
        return self.resource.path, self.row

    @property
    def day_text(self) -> str:
        """Return the day as it is printed beside its ledger, "" if there is none."""
        return day_beside(self.day, self.resource.period.end.year) if self.day else ""

    @property
    def caution(self) -> str:
        """Return the note for a payment that was partly or possibly refunded; otherwise ""."""
        if self.refunded:
            return _("{amount} later refunded or reversed").format(amount=number(self.refunded, YUAN).text)
        if self.is_doubtful:
            return _("the ledger also has a refund or reversal of the same amount")
        return ""

    def marked(self, label: str) -> str:
        """Return ``label`` with the caution in it, which pictures, shared texts and speech then keep."""
        return with_term(label, self.caution) if self.caution else label


def refunds_among(payments: Iterable[Payment]) -> tuple[str, ...]:
    """Return the sentence that follows a sum of ``payments`` if some of the money was refunded."""
    refunded = sum(payment.refunded + payment.unplaced for payment in payments)
    if not refunded:
        return ()
    return (
        _("Of this, {amount} was later refunded or reversed.").format(amount=number(refunded, YUAN).text),
    )


def file_of(village_data: VillageData, resource: Resource) -> LedgerFile:
    """Return a published money table as a file of its item's ledger."""
    return village_data.once(ledger_of, resource.item.name).files[resource.path]


def entries_in(village_data: VillageData, resource: Resource, is_neutral: bool) -> Sequence[LedgerEntry]:
    """Return the entries that a ledger's sums count; nothing unless its rows are public."""
    if resource.path not in village_data.tables or not _lists_entries(resource):
        return ()
    return file_of(village_data, resource).counted(with_passing=is_neutral)


def _lists_entries(resource: Resource) -> bool:
    return resource.item.has_check(RunningBalance) and not resource.item.is_private


def largest_unsorted(
    village_data: VillageData, resources: Iterable[Resource], category: str
) -> tuple[str, ...]:
    """Return the sentence that quotes the largest entry of a catch-all category; none for another."""
    if category not in _CATCH_ALL:
        return ()
    entries = (entry for resource in resources for entry in village_data.once(entries_in, resource, False))
    of_category = [
        category_entry
        for category_entry in entries
        if category_entry.filed_as == category_entry.written_category == category
        and category_entry.is_income == (category == _CATCH_ALL[0])
    ]
    if not of_category:
        return ()
    ledger = village_data.once(ledger_of, of_category[0].row.resource.item.name)
    left = {entry: entry.amount for entry in of_category}
    for entry, taken in ledger.taken_back(left).items():
        left[entry] -= taken.subtracted
    largest = max(left, key=left.__getitem__)
    if left[largest] <= 0:
        return ()
    is_quoted = largest.summary and not names_somebody(largest.summary)
    wording = (
        _("The largest entry is “{label}”, {amount}.") if is_quoted else _("The largest entry is {amount}.")
    )
    amount = file_of(village_data, largest.row.resource).yuan_per_unit * left[largest]
    return (wording.format(label=largest.summary, amount=number(amount, YUAN).text),)


def payments_of(village_data: VillageData, resources: Iterable[Resource]) -> list[Payment]:
    """Return the payments of ``resources``, the largest first and reversals last. The oldest ledger is first.

    The payments add up to the ledgers' sum, so they include loan repayments only if that sum is neutral.
    """
    resources = list(resources)
    is_neutral = village_data.sums_of(resources).is_neutral
    return entries_by_size(village_data, resources, "expense", with_passing=is_neutral)


def entries_by_size(
    village_data: VillageData, resources: Iterable[Resource], side: str, *, with_passing: bool
) -> list[Payment]:
    """Return the ledgers' entries on the side "income" or "expense", the largest first."""
    return list(village_data.once(_entries_by_size, side, with_passing, *resources))


def _entries_by_size(
    village_data: VillageData, side: str, with_passing: bool, *resources: Resource
) -> list[Payment]:
    payments: dict[LedgerEntry, Payment] = {}
    for resource in resources:
        page = village_data.resource_url(resource).removeprefix(village_data.url)
        misplaced = village_data.summaries[resource.path].misplaced
        payments.update(_payments_in(file_of(village_data, resource), side, with_passing, misplaced, page))
    if not payments:
        return []
    ledger = village_data.once(ledger_of, next(iter(payments)).row.resource.item.name)
    for entry, taken in ledger.taken_back(payments).items():
        factor = ledger.files[entry.row.resource.path].yuan_per_unit
        payments[entry] = payments[entry]._replace(
            refunded=factor * taken.refunded,
            unplaced=factor * taken.unplaced,
            is_reversed=taken.is_cancelled,
            is_doubtful=taken.is_doubtful,
        )
    return sorted(payments.values(), key=_AMOUNT, reverse=True)


def listed_payments(village_data: VillageData, summaries: Iterable[LedgerSummary]) -> list[Payment]:
    """Return the ``payments_of`` ledgers whose rows are public; a statement has none."""
    resources = (summary.resource for summary in summaries)
    return payments_of(village_data, filter(_lists_entries, resources))


def decision_on(village_data: VillageData, payment: Payment) -> str:
    """Return the meeting that a payment's row names, or else the row of its project or contract."""
    cited_meeting = Row(payment.resource, payment.resource.table, payment.row).role("meeting")
    things = village_data.things.by_row.get(payment.place, ())
    cell = cited_meeting or next(filter(None, (thing.newest.cell(_DECISION) for thing in things)), "")
    if not cell or cell == payment.note:
        return ""
    meetings = meetings_named(village_data, str(cell), payment.day or payment.resource.period.end)
    titles = (meeting_title(village_data, meeting) for meeting in meetings)
    return _("Resolution: {meetings}").format(meetings=join_list(titles) or cell)


def standing(payments: Iterable[Payment]) -> list[Payment]:
    """Return ``payments`` without reversals and what they cancel."""
    return [payment for payment in payments if payment.amount > 0 and not payment.is_reversed]


@per_village
def _payments_in(
    file: LedgerFile, side: str, with_passing: bool, misplaced: Mapping[tuple[str, str], str], page: str
) -> Mapping[LedgerEntry, Payment]:
    """Return a file's entries on one side. ``page`` is the address of its page below the village."""
    resource = file.resource
    is_income = side == "income"
    entries = [entry for entry in file.entries if entry.is_income == is_income]
    labels = category_labels(entries, side, misplaced)
    keys = row_references(resource.table)
    url = f"{page}#{row_anchor('')}"
    days = file.days
    payments = {}
    for entry, label in zip(entries, labels, strict=True):
        row = entry.row.index
        is_passing = entry.kind is EntryKind.PASSING
        if with_passing or not is_passing:
            payments[entry] = Payment(
                amount=file.yuan_per_unit * entry.amount,
                day=days[row],
                label=entry.summary,
                entity=entry.owner,
                category=entry.filed_as,
                kind=label,
                note=entry.remark,
                url=url + keys[row],
                resource=resource,
                row=row,
                is_passing=is_passing,
            )
    return payments

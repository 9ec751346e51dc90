"""Makes each entity's 银行存款余额调节表 for every month of which a statement is on file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cache
from typing import NamedTuple

from generator._internal.audit.bank.bank_files import BankFiles, Explanation, read_bank_files
from generator._internal.audit.bank.contradictions import doubt, is_others_charge, is_shown
from generator._internal.audit.bank.coverage import Coverage
from generator._internal.audit.bank.questions import Question, questions_of, references, settled
from generator._internal.checks.bank_marks.bank_ledger import LedgerMonth, bank_ledger, bank_months
from generator._internal.checks.bank_marks.lines import BankAccount, Line, LineKind, Statement, total
from generator._internal.checks.books.named_party import firms_named, is_for_many, is_go_between
from generator._internal.checks.books.parties import is_ours, party_files
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import N_
from generator._internal.model.period import Period
from generator._internal.model.table import ZERO
from generator._internal.records.invoice_file import village_invoices

UNSURE_DIFFERENCE = N_(
    "此前缺对账单，有的未达账项可能已经在那里结了，所以到底差多少、哪一边少，都不能肯定；请先补齐对账单。"
)
DROPPED_ROWS = N_(
    "此前缺过对账单。那个月和它前一个月账上没有对上的各笔，多数没有再列，当作银行已经收付；"
    "其实没有的，就混在差额里。"
)
_PAY_TABLES = ("cadre_pay", "subsidy", "distribution", "land_compensation", "welfare_list")


class Outstanding(NamedTuple):
    """A line that only one side had at a month's end (未达账项).

    ``later`` are the lines that have matched it since. One without any has a ``reference`` to explain it by.
    An explanation holds up to the month for which it was given, unless the line ``is_settled``: cancelled by
    other explained lines. It ``is_undone`` if its whole match is on its own side, and ``is_provisional``
    if a missing statement may hold the true line of a later row.
    """

    line: Line
    later: tuple[Line, ...] = ()
    reference: str = ""
    explanation: Explanation | None = None
    is_settled: bool = False
    is_undone: bool = False
    is_provisional: bool = False

    @property
    def is_open(self) -> bool:
        """Return whether it is neither matched nor explained."""
        return not self.later and self.explanation is None


class Reconciliation(NamedTuple):
    """One entity's month. ``lacking`` are its accounts without a statement of that month.

    ``gap`` is by how much the next month's statements begin otherwise than these end. It ``has_open_end``
    if neither a statement's own figures nor the next one show that no line is missing there. ``unproved``
    are the matches that nobody is asked about, and that rest on amount and day alone. ``earlier`` are the
    ledger's rows of former months that match its lines. ``matches`` are all that have a line in it.
    It ``follows_gap`` if a statement is missing between the first month and this, and ``has_open_start``
    if an open line may belong to the time before the first. ``lacking_balance`` is what the lacking
    accounts had when last seen.
    """

    entity: str
    month: Period
    statements: tuple[Statement, ...]
    ledger: LedgerMonth
    outstanding: tuple[Outstanding, ...]
    lacking: tuple[BankAccount, ...]
    gap: Decimal = ZERO
    questions: tuple[Question, ...] = ()
    has_open_end: bool = False
    unproved: tuple[tuple[Line, ...], ...] = ()
    earlier: tuple[Line, ...] = ()
    matches: tuple[tuple[Line, ...], ...] = ()
    follows_gap: bool = False
    has_open_start: bool = False
    lacking_balance: Decimal = ZERO

    @property
    def bank_balance(self) -> Decimal:
        """Return what the bank says was there at the month's end."""
        return sum((statement.closing for statement in self.statements), ZERO)

    def only(self, *, in_ledger: bool) -> list[Line]:
        """Return the outstanding lines of one side."""
        return [item.line for item in self.outstanding if bool(item.line.row) == in_ledger]

    @property
    def difference(self) -> Decimal:
        """Return the bank's adjusted balance less the ledger's."""
        bank = self.bank_balance + total(self.only(in_ledger=True))
        return bank - self.ledger.closing - total(self.only(in_ledger=False))

    @property
    def awaits_statement(self) -> bool:
        """Return whether an account that is known has no statement of the month, and nobody said why."""
        return bool(self.lacking) or any(x.account and not x.explanation for x in self.questions)

    @property
    def is_difference_unsure(self) -> bool:
        """Return whether a missing statement or its month's rows may have settled what counts as open."""
        is_cut = self.follows_gap or (self.has_open_start and bool(self.difference + self.lacking_balance))
        return is_cut and any(not (x.later or x.is_settled) for x in self.outstanding)

    @property
    def explained(self) -> int:
        """Return how many lines, matches and missing statements rest on a person's word."""
        asked = sum(len(x.doubts) or 1 for x in self.questions if x.explanation)
        return asked + sum(x.explanation is not None for x in self.outstanding)

    @property
    def agrees(self) -> bool:
        """Return whether all is matched, explained or answered, and the balances agree."""
        is_open = any(x.is_open for x in self.outstanding) or not all(x.explanation for x in self.questions)
        return not (self.lacking or self.gap or self.difference or is_open)


def reconciliations(books: Books) -> list[Reconciliation]:
    """Return them by month and entity; ask through ``books.once``. Raises BankError for a damaged file."""
    return reconcile(books, read_bank_files(books.package))


def reconcile(books: Books, files: BankFiles) -> list[Reconciliation]:
    """Return the reconciliations of ``files``, for the months of which the ledger is known."""
    found: list[Reconciliation] = []
    _name_outsiders(books, files.statements)
    for entity in {statement.account.entity for statement in files.statements}:
        own = sorted((s for s in files.statements if s.account.entity == entity), key=lambda s: s.month)
        ledger = books.once(bank_ledger).get(entity) or {month: LedgerMonth() for month in bank_months(books)}
        _name_payees(books, ledger)
        found += _reconcile_entity(entity, Coverage(own, bank_months(books)), own, ledger, files.explanations)
    return sorted(found, key=lambda one: (one.month, one.entity))


def _name_outsiders(books: Books, statements: Sequence[Statement]) -> None:
    is_own = cache(lambda name: is_ours(books, name))
    for line in (line for statement in statements for line in statement.lines):
        names = (line.party,) if line.party else () if is_for_many(line.text) else firms_named(line.text)
        line.outsider = next((name for name in names if not is_own(name)), "")
        # Whoever pays may write 利息.
        if line.kind is LineKind.INTEREST and is_others_charge(line):
            line.kind = LineKind.PLAIN


def _name_payees(books: Books, ledger: Mapping[Period, LedgerMonth]) -> None:
    files, totals = books.once(party_files), books.once(_pay_totals)
    invoices = village_invoices(books.config, books.village.folder)
    for line, row in ((x, x.row) for month in ledger.values() for x in month.lines if x.row):
        if (fitted := files.get(row.resource.path)) and row.index in fitted.by_row:
            line.party = fitted.by_row[row.index].payee
            line.is_own = books.village.name[0] in line.party and is_ours(books, line.party)
        if invoices and line.amount < 0:
            attached = (x for one in row.receipts for x in invoices.get(one.sha256, ()))
            bills = [x for x in attached if x.seller and not is_go_between(x.seller)]
            line.sellers, line.billed = tuple(x.seller for x in bills), tuple(x.most for x in bills)
        line.is_listed = -line.amount in totals and is_for_many(line.text + row.role("category"))


def _pay_totals(books: Books) -> set[Decimal]:
    """Return what each column of a table of pay or subsidies adds up to, if it has several amounts."""
    tables = (one.table for item in _PAY_TABLES for one in books.resources(item))
    columns = (
        [x for x in cells if isinstance(x, Decimal) and x] for t in tables for cells in t.values.values()
    )
    return {sum(column, ZERO) for column in columns if len(column) > 1}


def _reconcile_entity(
    entity: str,
    seen: Coverage,
    own: Sequence[Statement],
    ledger: Mapping[Period, LedgerMonth],
    explanations: Sequence[Explanation],
) -> Iterator[Reconciliation]:
    matching, by_month = seen.match(ledger), seen.statements
    has_open_start = bool(by_month) and seen.has_open_start(matching, ledger)
    explained = {explanation.reference: explanation for explanation in explanations}
    left = references(entity, [*matching.bank, *matching.book])
    # Each line's explanations, by the last month for which they hold.
    said: dict[str, dict[str, Explanation]] = {}
    for name, explanation in explained.items():
        said.setdefault(name.partition("-")[0], {})[name.partition("-")[2]] = explanation
    cancelled = settled(line for line, name in left.items() if name in said)
    doubts = [(match, reason) for match in matching.matches if (reason := doubt(match, seen.last_day(match)))]
    doubted = {match for match, _why in doubts}
    unproved = {match for match in matching.matches if match not in doubted and not is_shown(match)}
    crossing = [m for m in matching.matches if len({(line.day.year, line.day.month) for line in m}) > 1]
    for run, month in ((months, one) for months in seen.runs for one in months):
        dropped = seen.dropped(matching, run)
        items = [
            _unmatched(line, name, month, said.get(name, {}), is_settled=line in cancelled)
            for line, name in left.items()
            if line.day <= month.end and line not in dropped
        ]
        for match in crossing:
            if later := tuple(line for line in match if line.day > month.end):
                is_undone = len({bool(x.row) for x in match}) == 1
                is_provisional = any(x.row and not seen.is_whole(x.day) for x in later)
                items += (
                    Outstanding(x, later, is_undone=is_undone, is_provisional=is_provisional)
                    for x in match
                    if x.day <= month.end
                )
        items.sort(key=lambda item: item.line.day)
        start, end = month.start, month.end
        following = {s.account: s.opening for s in own if s.month == month.following}
        gaps = (abs(following[s.account] - s.closing) for s in by_month[month] if s.account in following)
        own_matches = tuple(m for m in matching.matches if any(start <= line.day <= end for line in m))
        asked = [d for d in doubts if any(start <= line.day <= end for line in d[0])]
        yield Reconciliation(
            entity,
            month,
            by_month[month],
            ledger[month],
            tuple(items),
            tuple(seen.lacking(month)),
            sum(gaps, ZERO),
            tuple(questions_of(month, own, asked, explained)),
            any(s.has_open_end and s.account not in following for s in by_month[month]),
            tuple(match for match in own_matches if match in unproved),
            tuple(
                x for m in crossing if any(y.day >= start for y in m) for x in m if x.row and x.day < start
            ),
            own_matches,
            run is not seen.runs[0],
            has_open_start,
            sum(seen.lacking(month).values(), ZERO),
        )


def _unmatched(
    line: Line, name: str, month: Period, said: Mapping[str, Explanation], *, is_settled: bool
) -> Outstanding:
    until = month.text if line.day < month.start and not is_settled else ""
    holding = min((last for last in said if last >= until), default=None)
    explanation = None if holding is None else said[holding]
    return Outstanding(line, (), f"{name}-{until}" if until else name, explanation, is_settled)

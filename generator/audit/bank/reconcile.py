"""Holds each entity's ledger against the statements on file, with what people have said of their lines."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal

from generator.audit.bank.bank_files import BankFiles, Explanation, read_bank_files
from generator.audit.bank.coverage import lacking_accounts, match_opening
from generator.audit.bank.match_lines import Matching
from generator.audit.bank.pair_lines import grouped, pairs_by
from generator.audit.bank.payees import name_parties, payee_questions
from generator.audit.bank.reconciliation import Outstanding, Reconciliation
from generator.audit.bank.references import JOINED, PARTED, name_of, names_of, references
from generator.audit.bank.statement_books import with_current_books
from generator.check.bank_marks.bank_ledger import (
    LedgerMonth,
    bank_ledger,
    bank_months,
    undivided_months,
)
from generator.check.bank_marks.lines import Match, MoneyLine, Statement, surplus, total
from generator.check.books.village_books import Books
from generator.core.values.period import Period
from generator.core.values.table import ZERO


def reconciliations(books: Books) -> list[Reconciliation]:
    """Return them by month and entity; ask through ``books.once``. Raises BankError for a damaged file."""
    return reconcile(books, read_bank_files(books.package))


def reconcile(books: Books, files: BankFiles) -> list[Reconciliation]:
    """Return the reconciliations of ``files``, for the months of which the ledger is known."""
    results: list[Reconciliation] = []
    if not files.statements:
        return results
    ledgers = books.once(bank_ledger)
    statements = list(with_current_books(files.statements, ledgers))
    divided = bank_months(books) - books.once(undivided_months)
    for entity in {statement.account.entity for statement in statements}:
        entity_statements = [statement for statement in statements if statement.account.entity == entity]
        ledger = ledgers.get(entity) or {month: LedgerMonth() for month in divided}
        name_parties(
            books,
            [x for s in entity_statements for x in s.lines] + [x for m in ledger.values() for x in m.lines],
        )
        results += _reconcile_entity(entity, entity_statements, ledger, files.explanations)
    return sorted(results, key=lambda result: (result.month, result.entity))


def missing_months(books: Books) -> dict[str, list[Period]]:
    """Return the months in which an entity had money at the bank, and a statement is missing."""
    lacks = {(result.entity, result.month): result.lacking for result in books.once(reconciliations)}
    return {
        entity: missing
        for entity, months in books.once(bank_ledger).items()
        if (
            missing := [
                p
                for p, ledger_month in months.items()
                if lacks.get((entity, p), ledger_month.needs_statement)
            ]
        )
    }


def _reconcile_entity(
    entity: str,
    entity_statements: Sequence[Statement],
    ledger: Mapping[Period, LedgerMonth],
    log: Sequence[Explanation],
) -> Iterator[Reconciliation]:
    """Yield a reconciliation for each month in which an entity has both a ledger and a bank statement."""
    explanations = _current_explanations(log)
    seen = {
        month: [s for s in entity_statements if s.month == month]
        for month in sorted({s.month for s in entity_statements} & {*ledger})
    }
    lacking = {month: dict(lacking_accounts(month, entity_statements, explanations)) for month in seen}
    whole = [month for month in seen if not lacking[month]]
    bank_lines = [line for month in seen for statement in seen[month] for line in statement.lines]
    ledger_lines = [line for month in seen for line in ledger[month].lines]

    matching, vouched = _as_told(entity, bank_lines + ledger_lines, log)
    matching.match_near()
    dropped = _match_across_missing_months(matching, seen, whole, ledger)
    matching.match_far()
    left = references(entity, [*matching.bank, *matching.book])
    vouched |= _match_explained(matching, left, explanations)
    payees = list(payee_questions(entity, matching.matches, explanations))

    gone = set[MoneyLine]()
    spans = _with_dates(matching.matches)
    for month, statements in seen.items():
        start = month.start
        end = month.end
        gone = dropped.get(month, gone)
        matches = [match for first, last, match in spans if first <= end and last >= start]
        still = (x for x in matching.free(left) if x.day <= end and x not in gone)
        items = [Outstanding(x, x.amount, (), left[x], explanations.get(left[x])) for x in still]
        items += (_under_way(match, month) for first, last, match in spans if first <= end < last)
        yield Reconciliation(
            entity=entity,
            month=month,
            statements=statements,
            ledger=ledger[month],
            lacking=lacking[month],
            outstanding=sorted((item for item in items if item.amount), key=lambda item: item.line.day),
            matches=matches,
            vouched={match: vouched[match] for match in matches if match in vouched},
            payees=[payee for payee in payees if start <= payee.lines[0].day <= end],
            is_last=month.following not in whole,
            gap=_break_after(month, statements, entity_statements),
        )


def _current_explanations(log: Sequence[Explanation]) -> dict[str, Explanation]:
    """Return the newest explanation for each reference, unless it was withdrawn."""
    # A stored reference may end with a month, or with the mark that withdraws its explanation.
    newest = {
        explanation.reference.partition("-")[0].removesuffix(PARTED): explanation for explanation in log
    }
    return {name: explanation for name, explanation in newest.items() if PARTED not in explanation.reference}


def _match_across_missing_months(
    matching: Matching,
    seen: Mapping[Period, Sequence[Statement]],
    whole: Sequence[Period],
    ledger: Mapping[Period, LedgerMonth],
) -> dict[Period, set[MoneyLine]]:
    """Match the lines whose counterparts are in months without bank statements.

    ``seen`` has the statements by month, and the ``whole`` months have one for every account. For the first
    of each run of whole months, return the earlier lines that are no longer outstanding.
    """
    for month in sorted({month.following for month in seen} & {*ledger} - {*seen}):
        matching.match_ahead(ledger[month].lines)
    unseen = [line for month in ledger if month not in seen for line in ledger[month].lines]
    dropped = {}
    for month in sorted({*whole} - {month.following for month in whole}):
        gap = sum(statement.opening for statement in seen[month]) - ledger[month].opening
        dropped[month] = match_opening(matching, month.start, gap, unseen)
    return dropped


def _match_explained(
    matching: Matching, left: Mapping[MoneyLine, str], explanations: Mapping[str, Explanation]
) -> dict[Match, Explanation]:
    """Match the remaining lines that are explained and cancel out, and return each match's explanation."""
    explained = (line for line in left if left[line] in explanations)
    settled = {match: explanations[left[match[0]]] for match in _cancelling(explained)}
    matching.take(settled)
    return settled


def _with_dates(matches: Iterable[Match]) -> list[tuple[date, date, Match]]:
    """Return each match with the dates of its earliest and its latest line."""
    return [(min(line.day for line in match), max(line.day for line in match), match) for match in matches]


def _break_after(
    month: Period, statements: Sequence[Statement], all_statements: Sequence[Statement]
) -> Decimal:
    """Return by how much the closing balances of a month's statements differ from the next opening ones."""
    openings = {
        next_statement.account: next_statement.opening
        for next_statement in all_statements
        if next_statement.month == month.following
    }
    return sum(
        (
            abs(openings.get(statement.account, statement.closing) - statement.closing)
            for statement in statements
        ),
        ZERO,
    )


def _as_told(
    entity: str, lines: Sequence[MoneyLine], log: Sequence[Explanation]
) -> tuple[Matching, dict[Match, Explanation]]:
    """Return a matching that starts from what people joined and parted, and who vouches for each match."""
    joined: dict[tuple[str, ...], list[Explanation]] = {}
    parted: set[tuple[str, ...]] = set()
    for explanation in log:
        names = tuple(explanation.reference.replace(PARTED, JOINED).split(JOINED))
        if JOINED in explanation.reference:
            joined.setdefault(names, []).append(explanation)
            parted.discard(names)
        elif PARTED in explanation.reference:
            joined.pop(names, None)
            parted.add(names)
    matching = Matching(lines, lambda x: bool(parted) and names_of(entity, x) in parted)
    vouched = {}
    free = grouped(lines if joined else (), lambda line: name_of(entity, line))
    for names, explanation in (
        (names, explanation) for names, explanations in joined.items() for explanation in explanations
    ):
        if all(len(free.get(name, ())) >= names.count(name) for name in names):
            vouched[tuple(free[name].pop() for name in names)] = explanation
    matching.take(match for match in vouched if not surplus(match))
    return matching, vouched


def _cancelling(explained: Iterable[MoneyLine]) -> list[Match]:
    """Return the lines that cancel each other: in twos, all of a month, or all that are left."""
    lines = list(explained)
    more, less = ([x for x in lines if surplus([x]) * sign > 0] for sign in (1, -1))
    cancelled: list[Match] = [*pairs_by(more, less, lambda line: abs(line.amount), 3 * 366)]
    for key in (lambda line: line.day.replace(day=1), lambda _line: True):
        taken = set[MoneyLine]().union(*cancelled)
        groups = grouped((line for line in lines if line not in taken), key).values()
        cancelled += (tuple(group) for group in groups if not surplus(group))
    return cancelled


def _under_way(match: Match, month: Period) -> Outstanding:
    """Return by how much one side of a match was ahead at the month's end; what both had does not count."""
    sides = ([x for x in match if x.day <= month.end and bool(x.row) == side] for side in (False, True))
    behind, ahead = sorted(sides, key=lambda lines: (abs(total(lines)), len(lines)))
    return Outstanding(ahead[0], total(ahead) - total(behind), tuple(x for x in match if x.day > month.end))

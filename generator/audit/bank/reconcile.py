"""Compares each owner's ledger with the stored bank statements and the explanations of their lines.

A line has a ``row`` if it is from the ledger, and none if it is from the bank. A match is *vouched* if it
relies on a person's explanation.
"""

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
from generator.check.cross_checks.village_books import Books
from generator.core.values.period import Period
from generator.core.values.table import ZERO


def reconciliations(books: Books) -> list[Reconciliation]:
    """Return the reconciliations by month and owner; raises BankError for a damaged file.

    Call this through ``books.once``, which caches the result.
    """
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
        lines = [line for statement in entity_statements for line in statement.lines]
        lines += [line for ledger_month in ledger.values() for line in ledger_month.lines]
        name_parties(books, lines)
        results += _reconcile_entity(entity, entity_statements, ledger, files.explanations)
    return sorted(results, key=lambda result: (result.month, result.entity))


def missing_months(books: Books) -> dict[str, list[Period]]:
    """Return the months in which an entity had money at the bank, and a statement is missing."""
    lacks = {(result.entity, result.month): result.lacking for result in books.once(reconciliations)}
    by_entity: dict[str, list[Period]] = {}
    for entity, months in books.once(bank_ledger).items():
        for month, ledger_month in months.items():
            if lacks.get((entity, month), ledger_month.needs_statement):
                by_entity.setdefault(entity, []).append(month)
    return by_entity


def _reconcile_entity(
    entity: str,
    entity_statements: Sequence[Statement],
    ledger: Mapping[Period, LedgerMonth],
    log: Sequence[Explanation],
) -> Iterator[Reconciliation]:
    """Yield a reconciliation for each month in which an entity has both a ledger and a bank statement."""
    explanations = _current_explanations(log)
    months = {statement.month for statement in entity_statements} & {*ledger}
    seen = {
        month: [statement for statement in entity_statements if statement.month == month]
        for month in sorted(months)
    }
    lacking = {month: dict(lacking_accounts(month, entity_statements, explanations)) for month in seen}
    whole = [month for month in seen if not lacking[month]]
    bank_lines = [line for month in seen for statement in seen[month] for line in statement.lines]
    ledger_lines = [line for month in seen for line in ledger[month].lines]

    matching, vouched = _manual_matches(entity, bank_lines + ledger_lines, log)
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
        unmatched = (line for line in matching.free(left) if line.day <= end and line not in gone)
        items = [
            Outstanding(line, line.amount, (), left[line], explanations.get(left[line])) for line in unmatched
        ]
        items += (_under_way(match, month) for first, last, match in spans if first <= end < last)
        outstanding = sorted((item for item in items if item.amount), key=lambda item: item.line.day)
        yield Reconciliation(
            entity=entity,
            month=month,
            statements=statements,
            ledger=ledger[month],
            lacking=lacking[month],
            outstanding=outstanding,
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
    spans = []
    for match in matches:
        days = [line.day for line in match]
        spans.append((min(days), max(days), match))
    return spans


def _break_after(
    month: Period, statements: Sequence[Statement], all_statements: Sequence[Statement]
) -> Decimal:
    """Return by how much the closing balances of a month's statements differ from the next opening ones."""
    openings = {
        next_statement.account: next_statement.opening
        for next_statement in all_statements
        if next_statement.month == month.following
    }
    difference = ZERO
    for statement in statements:
        next_opening = openings.get(statement.account, statement.closing)
        difference += abs(next_opening - statement.closing)
    return difference


def _manual_matches(
    entity: str, lines: Sequence[MoneyLine], log: Sequence[Explanation]
) -> tuple[Matching, dict[Match, Explanation]]:
    """Return a matching with the matches that people made or rejected, and the explanation of each."""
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
    matching = Matching(lines, lambda match: bool(parted) and names_of(entity, match) in parted)
    vouched = {}
    free = grouped(lines if joined else (), lambda line: name_of(entity, line))
    for names, explanations in joined.items():
        for explanation in explanations:
            if all(len(free.get(name, ())) >= names.count(name) for name in names):
                vouched[tuple(free[name].pop() for name in names)] = explanation
    matching.take(match for match in vouched if not surplus(match))
    return matching, vouched


def _cancelling(explained: Iterable[MoneyLine]) -> list[Match]:
    """Return the lines that cancel each other: in twos, all of a month, or all that are left."""
    lines = list(explained)
    more = [line for line in lines if surplus([line]) > 0]
    less = [line for line in lines if surplus([line]) < 0]
    cancelled: list[Match] = [*pairs_by(more, less, lambda line: abs(line.amount), 3 * 366)]
    for key in (lambda line: line.day.replace(day=1), lambda _line: True):
        taken = set[MoneyLine]().union(*cancelled)
        groups = grouped((line for line in lines if line not in taken), key).values()
        cancelled += (tuple(group) for group in groups if not surplus(group))
    return cancelled


def _under_way(match: Match, month: Period) -> Outstanding:
    """Return by how much one side of a match was ahead of the other at the end of the month."""
    so_far = [line for line in match if line.day <= month.end]
    at_bank = [line for line in so_far if not line.row]
    in_ledger = [line for line in so_far if line.row]
    behind, ahead = sorted((at_bank, in_ledger), key=lambda lines: (abs(total(lines)), len(lines)))
    later = tuple(line for line in match if line.day > month.end)
    return Outstanding(ahead[0], total(ahead) - total(behind), later)

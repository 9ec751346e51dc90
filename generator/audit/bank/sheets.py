"""Puts a reconciliation into the form of a bank reconciliation statement (银行存款余额调节表).

Of the bank's text, a sheet shows only the kind of each line. A party is masked unless it is an organisation.

The ledger's lines are shown beside the bank's. A *mark* is the public record that a month agrees with the
bank.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from generator.audit.bank.bank_files import Explanation
from generator.audit.bank.pair_lines import by_amount, pairs_by
from generator.audit.bank.reconciliation import Reconciliation
from generator.audit.bank.references import JOINED, names_of
from generator.check.bank_marks.bank_ledger import book_title
from generator.check.bank_marks.lines import Match, MoneyLine
from generator.check.cross_checks.named_party import is_business, is_go_between
from generator.check.figures import money
from generator.check.reports.report_html import render_report
from generator.core.language import N_, _, join_list, join_statements, ngettext, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.table import ZERO
from generator.privacy.detectors.masking import masked_text
from generator.read.registers.marks_file import Mark

_ORGANISATION = lazy_regex("[^ ,，、]+(?:公司|合作社|局|政府|供电所|委员会|联社)")
# The key is (whether the line is in the ledger, whether it is income).
_SIDES = {
    (False, True): N_("received at the bank, not in the ledger"),
    (False, False): N_("paid at the bank, not in the ledger"),
    (True, True): N_("received in the ledger, not at the bank"),
    (True, False): N_("paid in the ledger, not at the bank"),
}


class ReconciliationRow(NamedTuple):
    """The ledger's lines beside the bank's, each as day, amount, words and party."""

    book: Sequence[tuple[str, str, str, str]]
    bank: Sequence[tuple[str, str, str, str]]
    state: str
    reference: str


class ReconciliationSheet(NamedTuple):
    """One reconciliation statement (调节表)."""

    month: str
    title: str
    basis: str
    rows: Sequence[tuple[str, ...]]  # a label and a figure for the ledger, then the same for the bank
    verdict: str
    agrees: bool
    is_waiting: bool  # whether the month only needs a statement or ledger that is still to come
    is_marked: bool
    notes: Sequence[str]
    closable: dict[str, str]  # the questions about accounts that may have been closed, by reference
    tables: Sequence[tuple[str, str, Sequence[ReconciliationRow]]]  # the kind, title and rows of each


def sheets_of(results: Iterable[Reconciliation], marks: Iterable[Mark]) -> list[ReconciliationSheet]:
    """Return a sheet for each reconciliation; ``marks`` are the marks that are still valid."""
    by_key = {(mark.month, mark.entity): mark for mark in marks}
    return [_sheet(result, by_key.get((result.month.text, result.entity))) for result in results]


def _sheet(result: Reconciliation, mark: Mark | None) -> ReconciliationSheet:
    at_bank = sum(len(statement.lines) for statement in result.statements)
    basis = ngettext(
        "{accounts}; {bank} line at the bank, {book} in the ledger; as of {day}; in yuan",
        "{accounts}; {bank} lines at the bank, {book} in the ledger; as of {day}; in yuan",
        at_bank,
    ).format(
        accounts=join_list(statement.account.title for statement in result.statements),
        bank=at_bank,
        book=len(result.ledger.lines),
        day=result.month.end,
    )
    notes = []
    faults = list(_faults(result))
    if mark and not result.agrees:
        notes.append(_("The page will continue to show this month as reconciled until you reconcile again."))
    if result.is_last and any(statement.has_open_end for statement in result.statements):
        notes.append(
            _(
                "The statement has no closing balance, totals or transaction count, "
                "so missing lines at the end cannot be detected until next month's statement is imported."
            )
        )
    closed = _(
        "If {account} has been closed or had not yet been opened, record an explanation; "
        "you only need to do this once."
    )
    closable = {
        name: closed.format(account=account.title) for account, name in result.lacking.items() if name
    }
    is_in_transit = not (result.agrees or faults)
    return ReconciliationSheet(
        month=result.month.text,
        title=(result.month.title + " " + book_title(result.ledger.name or result.entity)).strip(),
        basis=basis,
        rows=[] if result.lacking else list(_figures(result)),
        verdict=_verdict(result, faults, mark),
        agrees=result.agrees,
        is_waiting=bool(result.lacking) or is_in_transit,
        is_marked=mark is not None,
        notes=notes,
        closable=closable,
        tables=[table for table in _tables(result) if table[-1]],
    )


def _figures(result: Reconciliation) -> Iterator[tuple[str, ...]]:
    balances = [result.ledger.closing, result.bank_balance]
    yield _("Ledger balance"), money(balances[0]), _("Statement balance"), money(balances[1])
    for is_income, form in ((True, _("Add: {what}")), (False, _("Less: {what}"))):
        items = [
            item for item in result.outstanding if (item.amount > 0) == is_income and not item.is_struck_out
        ]
        cells = []
        for in_ledger in (False, True):
            amount = sum((item.amount for item in items if bool(item.line.row) == in_ledger), ZERO)
            balances[in_ledger] += amount
            cells += [form.format(what=translate_message(_SIDES[in_ledger, is_income])), money(abs(amount))]
        yield tuple(cells)
    if struck := sum((item.amount for item in result.outstanding if item.is_struck_out), ZERO):
        balances[0] -= struck
        yield _("Reversed or corrected later"), money(-struck), "", ""
    if result.open_items or result.gap:
        # Unmatched items always make the two sides equal, so the adjusted balances would prove nothing.
        book = bank = _("Not settled")
    else:
        book, bank = map(money, balances)
    yield _("Adjusted balance"), book, _("Adjusted balance"), bank


def _faults(result: Reconciliation) -> Iterator[str]:
    lines = [item.line for item in result.open_items]
    for in_ledger, side in ((False, _("at the bank, {what}")), (True, _("in the ledger, {what}"))):
        amounts = [abs(line.amount) for line in lines if bool(line.row) == in_ledger]
        if amounts and not all(map(result.is_under_way, lines)):
            what = _("{count} unmatched, {amount} yuan in total").format(
                count=len(amounts), amount=money(sum(amounts, ZERO))
            )
            yield side.format(what=what)
    if result.gap:
        yield _("the next month's opening balance differs by {amount} yuan").format(amount=money(result.gap))
    if result.difference:
        differs = _(
            "the adjusted balances differ by {amount} yuan: "
            "they differed before this month, or there is another account"
        )
        yield differs.format(amount=money(abs(result.difference)))


def _verdict(result: Reconciliation, faults: Sequence[str], mark: Mark | None) -> str:
    if result.lacking:
        accounts = join_list(account.title for account in result.lacking)
        return _("The statement for {account} is missing, so this month cannot be reconciled.").format(
            account=accounts
        )
    if faults:
        return _("Not reconciled: {reasons}.").format(reasons=join_statements(faults))
    if result.open_items:
        return ngettext(
            "{count} entry may be in transit, pending next month's ledger and statement.",
            "{count} entries may be in transit, pending next month's ledger and statement.",
            len(result.open_items),
        ).format(count=len(result.open_items))
    asked = sum(not question.answer for question in result.payees)
    if asked:
        verdict = ngettext(
            "The balances agree; {count} name needs checking. ",
            "The balances agree; {count} names need checking. ",
            asked,
        ).format(count=asked)
    else:
        verdict = _("The balances agree. ")
    if mark:
        return verdict + _("Marked as reconciled on {day}.").format(day=mark.day)
    return verdict


def _tables(result: Reconciliation) -> Iterator[tuple[str, str, list[ReconciliationRow]]]:
    items = {item.line: item for item in result.unmatched if not (result.lacking and item.line.row)}
    in_ledger = (line for line in items if line.row)
    at_bank = (line for line in items if not line.row)
    equal = pairs_by(in_ledger, at_bank, by_amount, 366)
    rows = [_row(pair, "", JOINED.join(items[line].reference for line in pair)) for pair in equal]
    yield "equal", _("Equal amounts: are they the same?"), rows

    rows = [
        _row((line,), _explained(item.explanation) or side_of(line), item.reference)
        for line, item in items.items()
    ]
    yield "open", _("Unmatched"), rows

    in_all = _("{amount} yuan under this pair of names")
    asked = []
    vouched = []
    for question in result.payees:
        if question.answer:
            vouched.append(_row(question.first, _explained(question.answer), question.answer.reference))
        else:
            asked.append(
                _row(question.first, in_all.format(amount=money(question.amount)), question.reference)
            )
    yield "payee", _("Names to check"), asked

    crossing = []
    matched = []
    for match in sorted(result.matches, key=lambda match: min(line.day for line in match)):
        if match in result.vouched:
            state = _explained(result.vouched[match])
        elif len({bool(line.row) for line in match}) > 1:
            state = _("Matched")
        elif len(match) > 1:
            state = _("Cancel each other")
        else:
            state = _("Equals the opening difference")
        row = _row(match, state, JOINED.join(names_of(result.entity, match)))
        if any(line.day > result.month.end for line in match):
            crossing.append(row)
        elif match in result.vouched:
            vouched.append(row)
        else:
            matched.append(row)
    yield "crossing", _("Outstanding items"), crossing
    yield "vouched", _("Confirmed by a person"), vouched
    yield "matched", _("Matched"), matched


def _row(lines: Match, state: str, reference: str) -> ReconciliationRow:
    book = [_cells(line) for line in lines if line.row]
    bank = [_cells(line) for line in lines if not line.row]
    return ReconciliationRow(book, bank, state, reference)


def _cells(line: MoneyLine) -> tuple[str, str, str, str]:
    if line.row:
        words = masked_text(line.text)
    elif line.shown_kind:
        words = translate_message(line.shown_kind.value)
    else:
        words = ""
    party = line.party or join_list(line.sellers)
    is_shown = party in words or _ORGANISATION.fullmatch(party) or is_go_between(party)
    # Mask the start of a shop's name too, because it may be its owner's name.
    masked = f"**{party[3:][-3:]}" if party[4:].isalpha() and is_business(party) else f"{party[:1]}**"
    return str(line.day), f"{line.amount:+,.2f}", words, party if is_shown else masked


def _explained(explanation: Explanation | None) -> str:
    if not explanation:
        return ""
    return _("explained ({by}, {day}): {text}").format(
        by=explanation.by, day=explanation.day, text=explanation.text
    )


def side_of(line: MoneyLine) -> str:
    """Return which side has a line that the other lacks, and whether it came in."""
    return translate_message(_SIDES[line.row is not None, line.amount > 0])


def sheets_text(
    village: str, sheets: Iterable[ReconciliationSheet], hidden: str = "matched"
) -> Iterator[str]:
    """Yield the lines of the sheets for a terminal, without the tables of the ``hidden`` kind."""
    for sheet in sheets:
        yield f"{_('Bank reconciliation')}  {village} {sheet.title}"
        yield sheet.basis
        # The ledger's side is printed above the bank's.
        figures = [row[:2] for row in sheet.rows] + [row[2:] for row in sheet.rows]
        for label, figure in figures:
            if label:
                padding = " " * (48 - len(label)) if label.isascii() else "　" * (12 - len(label))
                yield f"  {label}{padding}{figure:>16}"
        for kind, title, rows in sheet.tables:
            if kind == hidden:
                continue
            yield title
            for row in rows:
                sides = ((_("Ledger"), row.book), (_("bank statement"), row.bank))
                lines = (
                    " ".join(filter(None, (side, *cells))) for side, side_rows in sides for cells in side_rows
                )
                yield "  " + "  ".join(filter(None, (" / ".join(lines), row.state, row.reference)))
        yield sheet.verdict
        for reference, question in sheet.closable.items():
            yield f"{question}  {reference}"
        yield from sheet.notes
        yield ""


def sheets_html(village: str, sheets: Sequence[ReconciliationSheet]) -> str:
    """Return a self-contained HTML page that prints each sheet on its own page."""
    return render_report("bank.html.j2", f"{village} {_('Bank reconciliation')}", (), sheets=sheets)

"""Puts a reconciliation into the form of a 银行存款余额调节表, with the ledger's lines beside the bank's.

Of the bank's words it shows only the kind of a line, and a party in full only if it is an organisation.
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
from generator.check.books.named_party import is_business, is_go_between
from generator.check.figures import money
from generator.check.reports.report_html import render_report
from generator.core.language import N_, _, ngettext, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.table import ZERO
from generator.privacy.detectors.masking import masked_text
from generator.read.registers.marks_file import Mark

_ORGANISATION = lazy_regex("[^ ,，、]+(?:公司|合作社|局|政府|供电所|委员会|联社)")
# By whether only the ledger has it, and whether it came in.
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
    """One 调节表. Each of ``rows`` has a label and a figure of the ledger's side, then of the bank's.

    ``tables`` have a kind, a title and rows. It ``is_waiting`` if it only lacks what is still to come.
    ``closable`` are the questions about accounts that may have been closed, by reference.
    """

    entity: str
    month: str
    title: str
    basis: str
    rows: Sequence[tuple[str, ...]]
    verdict: str
    agrees: bool
    is_waiting: bool
    is_marked: bool
    notes: Sequence[str]
    closable: dict[str, str]
    tables: Sequence[tuple[str, str, Sequence[ReconciliationRow]]]


def sheets_of(results: Iterable[Reconciliation], marks: Iterable[Mark]) -> list[ReconciliationSheet]:
    """Return the sheets; ``marks`` are those that stand."""
    by_key = {(mark.month, mark.entity): mark for mark in marks}
    return [_sheet(result, by_key.get((result.month.text, result.entity))) for result in results]


def _sheet(result: Reconciliation, mark: Mark | None) -> ReconciliationSheet:
    at_bank = sum(len(statement.lines) for statement in result.statements)
    basis = ngettext(
        "{accounts}; {bank} line at the bank, {book} in the ledger; as of {day}; in yuan",
        "{accounts}; {bank} lines at the bank, {book} in the ledger; as of {day}; in yuan",
        at_bank,
    ).format(
        accounts=_(", ").join(statement.account.title for statement in result.statements),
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
    return ReconciliationSheet(
        entity=result.entity,
        month=result.month.text,
        title=(result.month.title + " " + book_title(result.ledger.name or result.entity)).strip(),
        basis=basis,
        rows=[] if result.lacking else list(_figures(result)),
        verdict=_verdict(result, faults, mark),
        agrees=result.agrees,
        is_waiting=bool(result.lacking) or not (result.agrees or faults),
        is_marked=mark is not None,
        notes=notes,
        closable={
            name: closed.format(account=account.title) for account, name in result.lacking.items() if name
        },
        tables=[table for table in _tables(result) if table[-1]],
    )


def _figures(result: Reconciliation) -> Iterator[tuple[str, ...]]:
    balances = [result.ledger.closing, result.bank_balance]
    yield _("Ledger balance"), money(balances[0]), _("Statement balance"), money(balances[1])
    for is_income, form in ((True, _("Add: {what}")), (False, _("Less: {what}"))):
        side_lines = [x for x in result.outstanding if (x.amount > 0) == is_income and not x.is_struck_out]
        cells = []
        for in_ledger in (False, True):
            amount = sum((x.amount for x in side_lines if bool(x.line.row) == in_ledger), ZERO)
            balances[in_ledger] += amount
            cells += [form.format(what=translate_message(_SIDES[in_ledger, is_income])), money(abs(amount))]
        yield tuple(cells)
    if struck := sum((x.amount for x in result.outstanding if x.is_struck_out), ZERO):
        balances[0] -= struck
        yield _("Reversed or corrected later"), money(-struck), "", ""
    # Whatever is left over makes the two sides equal, so their sum would prove nothing.
    book, bank = (_("Not settled") if result.open_items or result.gap else money(x) for x in balances)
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
        accounts = _(", ").join(account.title for account in result.lacking)
        return _("The statement for {account} is missing, so this month cannot be reconciled.").format(
            account=accounts
        )
    if faults:
        return _("Not reconciled: {reasons}.").format(reasons=_("; ").join(faults))
    if result.open_items:
        return ngettext(
            "{count} entry may be in transit, pending next month's ledger and statement.",
            "{count} entries may be in transit, pending next month's ledger and statement.",
            len(result.open_items),
        ).format(count=len(result.open_items))
    asked = sum(not question.answer for question in result.payees)
    verdict = (
        ngettext(
            "The balances agree; {count} name needs checking. ",
            "The balances agree; {count} names need checking. ",
            asked,
        ).format(count=asked)
        if asked
        else _("The balances agree. ")
    )
    return verdict + (_("Marked as reconciled on {day}.").format(day=mark.day) if mark else "")


def _tables(result: Reconciliation) -> Iterator[tuple[str, str, list[ReconciliationRow]]]:
    items = {x.line: x for x in result.unmatched if not (result.lacking and x.line.row)}
    equal = pairs_by((x for x in items if x.row), (x for x in items if not x.row), by_amount, 366)
    rows = [_row(pair, "", JOINED.join(items[x].reference for x in pair)) for pair in equal]
    yield "equal", _("Equal amounts: are they the same?"), rows
    rows = [_row((x,), _said(item.explanation) or side_of(x), item.reference) for x, item in items.items()]
    yield "open", _("Unmatched"), rows
    in_all = _("{amount} yuan under this pair of names")
    asked = (x for x in result.payees if not x.answer)
    yield (
        "payee",
        _("Names to check"),
        [_row(x.first, in_all.format(amount=money(x.amount)), x.reference) for x in asked],
    )
    vouched = [_row(x.first, _said(x.answer), x.answer.reference) for x in result.payees if x.answer]
    crossing = []
    matched = []
    for match in sorted(result.matches, key=lambda match: min(x.day for x in match)):
        state = _("Matched") if len({bool(x.row) for x in match}) > 1 else _("Cancel each other")
        state = state if len(match) > 1 else _("Equals the opening difference")
        row = _row(
            match, _said(result.vouched.get(match)) or state, JOINED.join(names_of(result.entity, match))
        )
        if any(x.day > result.month.end for x in match):
            crossing.append(row)
        elif match in result.vouched:
            vouched.append(row)
        else:
            matched.append(row)
    yield "crossing", _("Outstanding items"), crossing
    yield "vouched", _("Confirmed by a person"), vouched
    yield "matched", _("Matched"), matched


def _row(lines: Match, state: str, reference: str) -> ReconciliationRow:
    return ReconciliationRow(
        [_cells(x) for x in lines if x.row], [_cells(x) for x in lines if not x.row], state, reference
    )


def _cells(line: MoneyLine) -> tuple[str, str, str, str]:
    words = (
        masked_text(line.text)
        if line.row
        else translate_message(line.shown_kind.value)
        if line.shown_kind
        else ""
    )
    party = line.party or _(", ").join(line.sellers)
    is_shown = party in words or _ORGANISATION.fullmatch(party) or is_go_between(party)
    # A shop may bear its owner's name.
    masked = f"**{party[3:][-3:]}" if party[4:].isalpha() and is_business(party) else f"{party[:1]}**"
    return str(line.day), f"{line.amount:+,.2f}", words, party if is_shown else masked


def _said(explanation: Explanation | None) -> str:
    return (
        _("explained ({by}, {day}): {text}").format(
            by=explanation.by, day=explanation.day, text=explanation.text
        )
        if explanation
        else ""
    )


def side_of(line: MoneyLine) -> str:
    """Return which side has a line that the other lacks, and whether it came in."""
    return translate_message(_SIDES[line.row is not None, line.amount > 0])


def sheets_text(
    village: str, sheets: Iterable[ReconciliationSheet], hidden: str = "matched"
) -> Iterator[str]:
    """Yield the lines of the sheets for a terminal, without the tables of the ``hidden`` kind."""
    for sheet in sheets:
        yield from (f"{_('Bank reconciliation')}  {village} {sheet.title}", sheet.basis)
        for label, figure in (row[at : at + 2] for at in (0, 2) for row in sheet.rows if row[at]):
            padding = " " * (48 - len(label)) if label.isascii() else "　" * (12 - len(label))
            yield f"  {label}{padding}{figure:>16}"
        for _kind, title, rows in (table for table in sheet.tables if table[0] != hidden):
            yield title
            for row in rows:
                sides = ((_("Ledger"), row.book), (_("bank statement"), row.bank))
                lines = (
                    " ".join(filter(None, (side, *cells))) for side, side_rows in sides for cells in side_rows
                )
                yield "  " + "  ".join(filter(None, (" / ".join(lines), row.state, row.reference)))
        yield from (
            sheet.verdict,
            *(f"{text}  {name}" for name, text in sheet.closable.items()),
            *sheet.notes,
            "",
        )


def sheets_html(village: str, sheets: Sequence[ReconciliationSheet]) -> str:
    """Return the sheets as a page that loads nothing, one to a sheet of paper."""
    return render_report("bank.html.j2", f"{village} {_('Bank reconciliation')}", (), sheets=sheets)

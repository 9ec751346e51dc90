"""Says what a flag took from the ledger's parties, which no view of its rows shows. No name is printed."""

from __future__ import annotations

from dataclasses import replace

from generator._internal.audit.flags.flagged_rows import flagged_entries
from generator._internal.audit.flags.income.linked import linked_entries
from generator._internal.audit.flags.payments.advances import counted_returns
from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, same_payee, spelling_note
from generator._internal.audit.flags.payments.nearby import between
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.officers import officers_named
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import _
from generator._internal.model.flag import Flag


def with_payees_compared(flag: Flag, books: Books) -> Flag:
    """Return ``flag`` with the sentence on whether its entries have one party, if that is known."""
    known = [one for one in flagged_entries(flag, books) if parties_of(books, one).payee]
    if len(known) < 2:
        return flag
    if all(same_payee(books, known[0], one) for one in known[1:]) and not spelling_note(
        books, known[:NEIGHBOURS]
    ):
        return _with(flag, _("这一条也看了不公开的目录里记的对方：{rows}的对方是同一个。"), known)
    return _with(flag, _("这一条也看了不公开的目录里记的对方：{rows}的对方写得不全一样。"), known)


def with_officer_as_party(flag: Flag, books: Books) -> Flag:
    """Return ``flag`` with the sentence that only the party beside a row names an officer, if so."""

    def is_only_party(entry: LedgerEntry) -> bool:
        return bool(officers_named(books, parties_of(books, entry).payee, None)) and not officers_named(
            books, f"{entry.summary}，{entry.remark}", None
        )

    said = _("就{rows}来说，和村干部同名的是不公开的目录里记的对方，公开的账上看不到。")
    return _with(flag, said, list(filter(is_only_party, flagged_entries(flag, books))))


def with_others_returns(flag: Flag, books: Books) -> Flag:
    """Return ``flag`` on advances with the later repayments that are another party's and settle nothing."""
    lent = [one for one in flagged_entries(flag, books) if not one.is_income][:NEIGHBOURS]
    if not lent:
        return flag
    later = between(books.once(_loose_returns), min(one.day for one in lent), books.as_of)[: 4 * NEIGHBOURS]
    others = [back for back in later if all(same_payee(books, back, one) is False for one in lent)]
    return _with(flag, _("{rows}像是还款，但不公开的目录里记的对方不是借款的人，没有算。"), others)


def _loose_returns(books: Books) -> list[LedgerEntry]:
    taken = books.once(counted_returns)
    linked = books.once(linked_entries)
    return [
        one for one in books.incomes if "还" in one.summary and one.row not in taken and one not in linked
    ]


def _with(flag: Flag, sentence: str, entries: list[LedgerEntry]) -> Flag:
    said = sentence.format(rows=title_of_rows([one.row for one in entries])) if entries else ""
    return replace(flag, message=flag.message + said)

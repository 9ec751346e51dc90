"""The red flag for names beside a row that were replaced, which no public correction shows."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator._internal.audit.flags.officers.taken_money import persons_in
from generator._internal.audit.flags.payments.perks import is_caterer, is_hospitality
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.officers import OFFICER_ITEMS, officers_named
from generator._internal.checks.books.parties import parties_of, party_files
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.records.party_file import Parties


class PartyChanged(RedFlag):
    """A later sheet replaced a name that another red flag would ask about."""

    name = "party-changed"
    kind = N_("公开以后改账")
    title = N_("记下的对方、经办人或审批人后来改了")
    question = N_("原来为什么那样写，票据上签的是谁？")
    rule = N_(
        "再交同一个月的账时换掉了记下的名字：对方原来和村干部同名或像是饭馆，现在不是；或者同一个名字先后在经办人和审批人两栏里出现过，"
        "现在不是。别的改动列为没有比对。直接改文件的、整份撤回的，那一笔删了的，和表上没有这几列、又认不准是哪一笔的，"
        "看不出来。"
    )
    why = N_("这几栏不公开，改了不算更正；靠它们列出的疑点会随之消失。")
    innocent = N_("原来抄错了行；干部只是代领，后来改成了实际收款的人。")
    look_at = N_("票据上的签字，银行回单上的收款人。")
    needs = (LEDGER,)
    also_reads = OFFICER_ITEMS
    parties_ahead = 0
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such row, and a note on the other changes."""
        changed = {path: one.former for path, one in books.once(party_files).items() if one.former}
        others: list[tuple[Row, Decimal]] = []
        for entry in (*books.entries, *books.transfers) if changed else ():
            if former := changed.get(entry.row.resource.path, {}).get(entry.row.index):
                if said := "".join(_traces_gone(books, entry, former)):
                    start = _("{day} 的这 {amount} 元，不公开的目录里记的名字改过。")
                    start = start.format(day=entry.day, amount=money(abs(entry.amount)))
                    yield self.flag([entry.row], abs(entry.amount), start + said, is_likely=True)
                else:
                    others.append((entry.row, abs(entry.amount)))
        reason = _("有的账，记下的对方、经办人或审批人改过；别的规则只比对了现在的。")
        yield from self.unproved(books, reason, others)


def _traces_gone(books: Books, entry: LedgerEntry, former: Parties) -> Iterator[str]:
    now = parties_of(books, entry)
    if set(officers_named(books, former.payee, None)) - set(officers_named(books, now.payee, None)):
        yield _("原来的对方里有和现任或曾任村干部相同的姓名，现在没有这个姓名了。")
    if not entry.is_income and is_caterer(former.payee) and not is_hospitality(books, entry):
        yield _("原来的对方里有饭馆、烟酒这一类词，现在没有了。")
    handled, approved, handles, approves = (persons_in(books, x, entry.day) for x in (*former[1:], *now[1:]))
    if (handled | handles) & (approved | approves) - (handles & approves):
        yield _("有一个名字在经办人和审批人两栏里都记过，现在不是这样了。")

"""The red flag for hospitality at the village's expense."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator._internal.audit.flags.evidence.shown_payees import shown_payees
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.links import says, words_in, words_said
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared


class Hospitality(RedFlag):
    """A payment for guests, meals, tobacco or drink."""

    name = "hospitality"
    kind = N_("公款吃喝")
    title = N_("接待、吃饭、烟酒")
    question = N_("这笔钱招待了谁，为什么由村里出？")
    rule = N_(
        "一笔不少于 {least} 元的支出，摘要、类别或收款方里有接待、烟酒、餐费、饭店这一类词。"
        "写着抢险、出工、老人或学生的饭钱，不超过 {most} 元的，只列出来。"
    )
    example = N_("「接待上级检查」860 元。2026-03-05 付了 860.00 元，摘要或收款方里有「接待」。")
    why = N_("很多地方规定村级零招待；吃喝常常记在办公费、会议费或其他支出里。")
    innocent = N_("给防汛抢险的人管饭。")
    look_at = N_("菜单或购物小票、用餐人的名单，那一天村里有什么事。")
    needs = (LEDGER,)
    parties_ahead = 0

    least: Decimal = Decimal(50)
    most: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment; the invoice's seller and the bank's party count as payees."""
        shown = books.once(shown_payees)
        for entry in (one for one in books.payments if one.amount >= self.least):
            payees = "/".join((parties_of(books, entry).payee, *(one.name for one in shown.get(entry, ()))))
            treats = words_said(entry, "treat")
            if not treats and (booked := _booked_as_treat(entry)):
                said = _("{day} 付了 {amount} 元，类别里有「{word}」。")
                said = said.format(day=entry.day, amount=money(entry.amount), word=booked[0])
                yield self.flag([entry.row], entry.amount, said)
            elif (
                words := treats
                or words_said(entry, "meal")
                or words_said(entry, "caterer")
                or words_in(payees, "caterer")
            ):
                said = _("{day} 付了 {amount} 元，摘要或收款方里有「{word}」。")
                said = said.format(day=entry.day, amount=money(entry.amount), word=words[0])
                is_due = not treats and entry.amount <= self.most and says(entry, "meal_is_due")
                yield (self.gap if is_due else self.flag)([entry.row], entry.amount, said)


def _booked_as_treat(entry: LedgerEntry) -> Sequence[str]:
    """Return the words for hospitality in the category as the village wrote it."""
    table = entry.row.table
    cells = table.texts.get(table.schema.name_of("category") or "")
    return words_in(cells[entry.row.index], "treat") if cells else ()


def is_hospitality(books: Books, entry: LedgerEntry) -> bool:
    """Return whether an entry has a word for guests, meals, tobacco or drink."""
    return any(says(entry, one) for one in ("treat", "meal", "caterer")) or is_caterer(
        parties_of(books, entry).payee
    )


def is_caterer(payee: str) -> bool:
    """Return whether a name is that of an eating house, or of a shop for tobacco and drink."""
    return bool(words_in(payee, "caterer"))

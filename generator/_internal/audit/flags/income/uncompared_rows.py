"""Finds the rows that speak of money and give the ledger no sum, or a smaller one, to be held against."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.newest_rows import is_same_thing, newest_rows
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import _
from generator._internal.model.table import ZERO

_Found = Iterator[tuple[str, Row, Decimal]]


def uncompared_rows(books: Books, kind: kinds.Kind) -> _Found:
    """Yield the reason, the row and its money for each such row of a ``kind``; the money may be 0 or less."""
    return _FINDERS[kind](books) if kind in _FINDERS else iter(())


def _unread(books: Books, item: str) -> list[Row]:
    read = {stated.row for stated in kinds.READERS[item](books)}
    return [row for row in books.rows(item) if row not in read]


def _sum(row: Row, *columns: str) -> Decimal:
    return next(filter(None, map(row.number, columns)), ZERO)


def _rents(books: Books) -> _Found:
    reason = _("有的合同「已收」空着，又不是全都欠着，没有和账比对。")
    for row in books.rows("contracts"):
        if row.number("已收") is None and row.number("欠收") is not None:
            yield reason, row, _sum(row, "本年应收", "年租金") - _sum(row, "欠收")


def _receivables(books: Books) -> _Found:
    reason = _("有的累计已收、已付比以前的表里少，少掉的钱没有和账比对。")
    for stated in kinds.READERS["receivables"](books):
        yield reason, stated.row, -stated.amount


def _sales(books: Books) -> _Found:
    reason = _("有的资产已经处置，「处置收入」空着，或者低于评估价（没有评估价的看净值），差的钱没有比对。")
    for row in newest_rows(books, "assets"):
        if row.text("使用状况") == "已处置" or row.number("处置收入"):
            yield reason, row, _sum(row, "评估价", "净值") - _sum(row, "处置收入")


def _compensation(books: Books) -> _Found:
    reason = _("有的行和以前的一行名目、钱数都相同，当作了同一笔；如果是另一笔，它没有和账比对。")
    return ((reason, row, _sum(row, "收到")) for row in _unread(books, "land_compensation"))


def _funds(books: Books) -> _Found:
    reason = _("有的拨款或捐赠像是物资、来源写着其他，或者和以前的一行是同一笔，没有和账比对。")
    for item, column in (
        ("special_funds", "收到"),
        ("donations", "收到"),
        ("relief_funds", "接收"),
        ("operating_funds", "实际到账"),
        ("assist_government", "到账"),
    ):
        for row in _unread(books, item):
            # What comes from the collective is the village's own money.
            if row.number(column) and row.text("来源") != "集体":
                unit = row.text("计量单位") or row.text("单位")
                is_money = unit == "元" or (not unit and item != "donations" and row.text("种类") != "物资")
                yield reason, row, _sum(row, column if is_money else "折价")


def _works(books: Books) -> _Found:
    by_key: dict[str, list[Row]] = {}
    for row in books.rows("projects"):
        by_key.setdefault(row.text("项目号"), []).append(row)
    for row in newest_rows(books, "projects"):
        older = (one for one in by_key[row.text("项目号")] if one.resource.period != row.resource.period)
        if paid := max((_sum(one, "已付") for one in older if is_same_thing(one, row)), default=ZERO):
            yield _("有的累计已收、已付比以前的表里少，少掉的钱没有和账比对。"), row, paid - _sum(row, "已付")
        elif row.number("已付") is None and (row.day("验收日") or row.day("完工日") or row.number("结算价")):
            reason = _("有的工程写了完工日、验收日或结算价，「已付」却空着，不知道付了多少。")
            yield reason, row, _sum(row, "结算价", "合同价")


def _debts(books: Books) -> _Found:
    reason = _("有的其他债权增加了，或者应付的分红减少了，这几行没有和账比对。")
    for row in _unread(books, "debts"):
        yield (
            reason,
            row,
            _sum(row, "本期减少") + (_sum(row, "本期增加") if row.text("种类") == "其他债权" else 0),
        )


_FINDERS = {
    kinds.LOAN: _debts,
    kinds.RENT: _rents,
    kinds.RECEIVABLE: _receivables,
    kinds.SALE: _sales,
    kinds.COMPENSATION: _compensation,
    kinds.GRANT: _funds,
    kinds.WORKS: _works,
}

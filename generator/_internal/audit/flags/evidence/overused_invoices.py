"""The red flag for an invoice that is used beyond its amount, in one village or in several."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby
from typing import NamedTuple

from generator._internal.audit.flags.evidence.attached_invoices import (
    invoiced,
    read_invoices,
    with_receipts,
)
from generator._internal.audit.flags.evidence.invoice_cover import Limits, overpaid
from generator._internal.audit.flags.evidence.invoices import GENUINE, unread_note
from generator._internal.audit.flags.flagged_rows import digest_with_parties, payment_cells
from generator._internal.audit.flags.red_flag import CountyRedFlag
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, FlaggedRow, NotCompared, short_digest
from generator._internal.model.spoken_references import row_keys

_Use = tuple[FlaggedRow, date, Decimal, Limits]
_MOST_ROWS = 20


class LedgerInvoices(NamedTuple):
    """A ledger's payments with invoices, packed since a county has very many.

    Each line of ``payments`` is line, key, day, amount, the digests of the row and its receipts, and
    number=limit for each invoice, between tabs.
    """

    village: str
    stem: str
    file: str
    title: str
    payments: str


def _most_shared(limits: Iterable[Limits]) -> str:
    return Counter(number for one in limits for number in one).most_common(1)[0][0]


class InvoiceOverused(CountyRedFlag[LedgerInvoices]):
    """One invoice number on payments that together exceed it, in one village or in several."""

    name = "invoice-overused"
    kind = N_("重复报销")
    title = N_("一张发票报了不止它的金额")
    question = N_("这几笔支出为什么用同一张发票？")
    rule = N_(
        "同一个发票号码附在几笔支出上，不论哪个月、哪个村，也不论是不是同一个文件，这几笔加起来超过所附发票的价税合计。"
        "一张发票只抵它所附的那几笔。只读到不含税金额的，按最高税率 13% 算。分次付、合起来不超过的不算。"
        "没有超过、但附在两个村的，和退过款以后又附在别的支出上的，列为没有比对。"
    )
    why = N_("电子发票可以反复打印，每一份都像原件。")
    innocent = N_("附错了文件；其中一笔另有发票，还没有附。")
    look_at = GENUINE
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each invoice that one village has overpaid; the last payment comes first."""
        uses = books.once(invoiced)
        for indexes, covered in overpaid([one.entry.amount for one in uses], [one.limits for one in uses]):
            group = [uses[index] for index in indexes]
            paid = sum((one.entry.amount for one in group), Decimal(0))
            number = _most_shared(one.limits for one in group)
            if covered is None:
                reason = _("尾号 {number} 的发票附在几笔支出上，发票的金额不明，没有比对")
                shared = [(one.entry.row, one.entry.amount) for one in group]
                yield from self.unproved(books, reason.format(number=number[-8:]) + _("。"), shared)
            else:
                rows = [one.entry.row for one in reversed(group)]
                yield self.flag(
                    rows, paid - covered, _overuse(number, len(group), paid, covered), subject=number
                )
        reason = _("有的发票，原来那一笔退过款或冲销过，后来又附在别的支出上；它可能已经红冲。")
        yield from self.unproved(books, reason, list(_after_refunds(books)))
        unread = [one for one in books.once(with_receipts) for r in one.unread if "发票" in r.caption]
        yield from unread_note(
            self, books, _("有 {count} 张发票没有读出号码，没有比对").format(count=len(unread)), unread
        )

    def facts(self, books: Books) -> Iterator[LedgerInvoices]:
        """Yield the payments with invoices, ledger by ledger."""
        ordered = sorted(books.once(invoiced), key=lambda one: one.entry.row.resource.path)
        for _path, grouped in groupby(ordered, key=lambda one: one.entry.row.resource.path):
            payments = list(grouped)
            ledger = payments[0].entry.row.resource
            keys, lines = row_keys(ledger.table, ledger.table.schema), []
            for one in payments:
                entry, row = one.entry, one.entry.row
                limits = (f"{n}={'' if most is None else most}" for n, most in one.limits.items())
                digests = " ".join(
                    (digest_with_parties(books, row, entry), *(r.sha256 for r in row.receipts))
                )
                cells = row.line, keys[row.index], entry.day, entry.amount, digests, *limits
                lines.append("\t".join(map(str, cells)))
            yield LedgerInvoices(books.village.slug, ledger.stem, ledger.path, ledger.title, "\n".join(lines))

    def compare(self, facts: Sequence[LedgerInvoices], config: CountyConfig) -> Iterator[Flag | NotCompared]:
        """Yield a flag in each village whose invoice, with another village's payments, is exceeded."""
        uses, asked = list(_shared_between_villages(facts)), set[FlaggedRow]()
        for indexes, covered in overpaid([use[2] for use in uses], [use[3] for use in uses]):
            group = sorted((uses[index] for index in indexes), key=lambda use: use[1], reverse=True)
            rows, days, amounts, limits = zip(*group, strict=True)
            paid, number = sum(amounts, Decimal(0)), _most_shared(limits)
            villages = {row.village: at for at, row in reversed(list(enumerate(rows)))}
            if len(villages) == 1:
                continue
            asked.update(rows)
            holders = _holders(group)
            widest = sorted(holders, key=lambda one: (-len(holders[one]), one != number))
            excess = _("发票的金额不明。") if covered is None else _excess(len(group), paid, covered)
            for village, at in villages.items():
                own = next(one for one in widest if village in holders[one])
                message = _spread(own, len(holders[own]), len(villages)) + excess
                others = (row for row in rows[:_MOST_ROWS] if row is not rows[at])
                amount = amounts[at] if covered is None else paid - covered
                yield Flag(
                    self.name,
                    village,
                    number,
                    days[at],
                    amount,
                    message,
                    (rows[at], *others),
                    covered is None,
                )
        holders = _holders(uses)
        for row, _day, paid, numbers in (use for use in uses if use[0] not in asked):
            if shared := next((one for one in numbers if len(holders[one]) > 1), ""):
                reason = _spread(shared, len(holders[shared]), 0) + _(
                    "一张发票只有一个购买方，请对照各村的那一份。"
                )
                place = _("「{table}」第 {line} 行").format(table=row.title, line=row.line)
                yield NotCompared(
                    self.name, row.village, reason + _("见{rows}。").format(rows=place), paid, names_rows=True
                )


def _holders(uses: Iterable[_Use]) -> dict[str, set[str]]:
    """Return the villages that have attached each number."""
    found: dict[str, set[str]] = {}
    for row, _day, _paid, numbers in uses:
        for number in numbers:
            found.setdefault(number, set()).add(row.village)
    return found


def _after_refunds(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield the payments whose invoice is that of another, of which something had been taken back."""
    known, since = books.once(read_invoices), dict[str, tuple[LedgerEntry, date]]()
    for entry in (one for one in (books.net_entries if known else ()) if one.amount < one.booked):
        for invoice in (x for receipt in entry.row.receipts for x in known.get(receipt.sha256, ())):
            since.setdefault(invoice.number, (entry, entry.row.reversals[0].day))
    for one in books.once(invoiced):
        earlier = (since[number] for number in one.limits if number in since)
        if any(entry is not one.entry and day < one.entry.day for entry, day in earlier):
            yield one.entry.row, one.entry.amount


def _shared_between_villages(
    facts: Sequence[LedgerInvoices],
) -> Iterator[_Use]:
    """Yield the payments of the villages that have a number in common with another."""
    owners, shared = dict[str, str](), set[str]()
    for ledger in facts:
        for number in re.findall(r"([^\t]*)=", ledger.payments):
            if owners.setdefault(number, ledger.village) != ledger.village:
                shared |= {owners[number], ledger.village}
    for ledger in (ledger for ledger in facts if ledger.village in shared):
        for text in ledger.payments.split("\n"):
            line, key, day, paid, digests, *invoices = text.split("\t")
            entered, *receipts = digests.split()
            parts = (one.rpartition("=") for one in invoices)
            place = (ledger.village, LEDGER, ledger.stem, ledger.file, int(line), key, ledger.title)
            row = FlaggedRow(
                *place, short_digest(entered, *invoices), payment_cells(day, paid), tuple(receipts)
            )
            yield (
                row,
                date.fromisoformat(day),
                Decimal(paid),
                {n: Decimal(m) if m else None for n, _s, m in parts},
            )


def _spread(number: str, holders: int, tied: int) -> str:
    """Return in how many villages an invoice is, and how many are ``tied`` to it through other invoices."""
    said = _("尾号 {number} 的发票在 {count} 个村的账上都附着。").format(number=number[-8:], count=holders)
    more = _("连同和它附在一起的别的发票，共牵涉 {count} 个村。").format(count=tied)
    return said + more if tied > holders else said


def _excess(count: int, paid: Decimal, covered: Decimal) -> str:
    text = _("{count} 笔支出共付 {paid} 元，所附发票至多 {covered} 元，多出 {excess} 元。")
    return text.format(count=count, paid=money(paid), covered=money(covered), excess=money(paid - covered))


def _overuse(number: str, count: int, paid: Decimal, covered: Decimal) -> str:
    said = _("尾号 {number} 的发票附在不止一笔支出上。").format(number=number[-8:])
    others = _("别的几笔另有发票，没有列出。") if count == 1 else ""
    return said + others + _excess(count, paid, covered)

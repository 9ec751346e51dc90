"""Red flags for a receipt that backs two payments, and for a payment that none backs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from itertools import groupby
from typing import NamedTuple

from generator._internal.audit.flags.evidence.attached_invoices import (
    excesses,
    has_bill,
    is_counted,
    paid_in_parts,
    read_invoices,
)
from generator._internal.audit.flags.evidence.captions import names_bill
from generator._internal.audit.flags.flagged_rows import digest_with_parties, payment_cells
from generator._internal.audit.flags.income.households import household_payouts
from generator._internal.audit.flags.payments.likeness import (
    NEIGHBOURS,
    PAY,
    marked_apart,
    marks_of,
    same_payee,
    total_of,
)
from generator._internal.audit.flags.red_flag import CountyRedFlag, RedFlag, title_of_rows
from generator._internal.checks.books.named_party import is_firm, is_go_between
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.parties import is_ours, parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import are_alike
from generator._internal.checks.figures import money
from generator._internal.checks.receipt_checks import receipts_of
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, FlaggedRow, NotCompared, without_covered
from generator._internal.model.receipt import ROLE, Receipt
from generator._internal.model.spoken_references import row_keys
from generator._internal.system.lazy_regex import lazy_regex

# A paper that stands behind many payments, and one that acknowledges a single one.
_STANDING = affirmed("合同|协议|纪要|决议|通知|文件|方案")
_ACKNOWLEDGES = lazy_regex("收据|收条|领条|回单")
_NEEDS_NONE = affirmed("利息|手续费|分红|[还偿].*[借贷]|预支|暂借|借支")
# What stands before and after such a word that only says what a thing was bought for: 购分红大会用桌椅.
_BUYING = lazy_regex("(?:支?付)?[^借贷，；]{0,4}[购买][^借贷，；]*")
_LARGEST_FEE = 1000
_THING = lazy_regex(r"(?![款金费第到]|支出)[\u4e00-\u9fff]{2}")
# These need none from a person, and one from a firm.
_WAGES, _COMPENSATION = affirmed("工资|报酬|保洁[员费]"), affirmed("补偿")
_WITH_GOODS = lazy_regex(
    "^采?[购买]|(?:[购买]|材料).*[及和与、加含].*工资|工资.*[及和与、加含].*(?:[购买]|材料)"
)
_HAS_NO_INVOICE = affirmed("农户|村民(?!代表|会|小组|委)|老乡|自产|[用零小]工|人工|工钱|慰问|奖励|救助")
_FOR_THEM = lazy_regex(
    r"(?:[发送分]给|[为替帮])(?:农户|村民)(?=的[^补奖慰工]|代?[购买])|(?<=[购买])(?:农户|村民)用"
)
_UTILITY = affirmed(
    "电费|水费|话费|燃气费|宽带|网络?费|通[讯信]费|短信(?:服务)?费|账户\\w{0,2}费|网银\\w{0,2}费"
)
# The days within which a ledger's last receipts may still be scanned: several, or a single one.
_SCANNED_WITHIN, _ONE_SCANNED_WITHIN = 60, 14


@dataclass(slots=True)
class _Use:
    """A row that names ``receipt``. ``entry`` is None outside the ledger."""

    receipt: Receipt
    row: Row
    day: date
    amount: Decimal | None
    entry: LedgerEntry | None


class TableReceipts(NamedTuple):
    """The receipts that a table names, packed since a county has very many.

    Each line of ``uses`` is a digest, line, day, amount, whether it is a counted invoice, the row's digest,
    and key, between spaces.
    """

    village: str
    item: str
    stem: str
    file: str
    title: str
    uses: str


class ReceiptTwice(CountyRedFlag[TableReceipts]):
    """One stored receipt on two rows, of one village or of several."""

    name = "receipt-twice"
    kind = N_("重复报销")
    title = N_("一张票据附在两处")
    question = N_("同一张票据为什么附在不止一笔上？")
    rule = N_(
        "同一个票据文件附在两行上，不论哪个月、哪张表、哪个村。不算的：一张发票由同一个主体分几次付给同一家，各笔写明期次（收据、收条、回单照样问）；"
        "同一张记账凭证拆成的几行；按期付款所附的合同；"
        "工程项目和它自己的付款。重新拍的照片是另一个文件，认不出来。"
        "读出了金额的电子发票，够付这几笔的不算；村和村之间按发票号码比。"
        "已经作为多报的发票提出的，并在那一条里问。"
        "期次只看摘要和备注的字面，不另行核对；两笔金额不同的，有一笔的摘要写了就算。是不是合同，"
        "只看票据的说明。同一天发的几笔金额不同的报酬，也不算。"
        "金额不含头一次用的那一笔；读出了金额的发票，不超过多报的数；几个村共用的，是本村的各笔。"
        "协议、纪要、决议、通知、文件、方案，和合同一样；这些在村和村之间不比。"
    )
    why = N_("一张票据只能证明一笔开支。")
    innocent = N_("一张发票分几次付；几个村合买，共用一张发票；附错了文件。")
    look_at = N_("票据原件上的金额、日期和抬头，够不够这几笔加起来的数。")
    needs = ()
    looks_back = NEIGHBOURS
    also_reads = (LEDGER,)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each receipt that one village has used twice; the last payment comes first."""
        return without_covered(self._by_receipt(books))

    def _by_receipt(self, books: Books) -> Iterator[Flag]:
        for digest, named in books.once(_uses).items():
            if len(named) == 1:
                continue
            parts = books.once(paid_in_parts) if is_counted(books, digest) else {}
            uses = [use for use in named if use.entry not in parts]
            odd = [
                use
                for at, use in enumerate(uses)
                if not all(_is_one_matter(books, other, use) for other in uses[max(at - NEIGHBOURS, 0) : at])
            ]
            if odd:
                rows = [odd[-1].row, *(use.row for use in uses if use is not odd[-1])]
                amount = sum((use.amount for use in odd if use.amount), Decimal(0))
                if odd[-1].entry and is_counted(books, digest):
                    amount = min(amount, books.once(excesses).get(odd[-1].entry, amount))
                message = _("同一张票据附在 {count} 行上，看不出是同一笔款分次付的。").format(count=len(uses))
                if _ACKNOWLEDGES.search(uses[0].receipt.caption):
                    message += _("按说明它是收据、收条或回单，只证明一次收款，写着期次也要问。")
                message += _("见{rows}。").format(rows=title_of_rows(rows))
                yield self.flag(rows, amount or None, message, subject=digest)

    def facts(self, books: Books) -> Iterator[TableReceipts]:
        """Yield the village's rows with receipts, table by table."""
        single = (own for own in books.once(_uses).values() if not _STANDING.search(own[0].receipt.caption))
        named = sorted((use for own in single for use in own), key=lambda use: use.row.resource.path)
        for _path, grouped in groupby(named, key=lambda use: use.row.resource.path):
            uses = list(grouped)
            found = uses[0].row.resource
            keys = row_keys(found.table, found.table.schema)
            lines = (
                f"{u.receipt.sha256} {u.row.line} {u.day} {u.amount or 0} "
                f"{bool(u.entry and is_counted(books, u.receipt.sha256)):d} "
                f"{digest_with_parties(books, u.row, u.entry)} {keys[u.row.index]}"
                for u in uses
            )
            yield TableReceipts(
                books.village.slug, found.item.name, found.stem, found.path, found.title, "\n".join(lines)
            )

    def compare(self, facts: Sequence[TableReceipts], config: CountyConfig) -> Iterator[Flag]:
        """Yield a flag in each village that has a receipt in common with another."""
        counts = Counter(int(line[:15], 16) for table in facts for line in table.uses.split("\n"))
        shared: dict[str, list[tuple[FlaggedRow, date, Decimal]]] = {}
        uncounted: set[str] = set()
        for table in facts:
            for text in table.uses.split("\n"):
                if counts[int(text[:15], 16)] > 1:
                    digest, line, day, paid, counted, entered, key = text.split(" ", 6)
                    uncounted |= {digest} if counted == "0" else set()
                    place = (table.village, table.item, table.stem, table.file, int(line), key, table.title)
                    cells = payment_cells(day, paid) if table.item == LEDGER else ()
                    row = FlaggedRow(*place, entered, cells, (digest,))
                    shared.setdefault(digest, []).append((row, date.fromisoformat(day), Decimal(paid)))
        for digest, uses in shared.items():
            villages: dict[str, list[tuple[FlaggedRow, date, Decimal]]] = {}
            for use in uses:
                villages.setdefault(use[0].village, []).append(use)
            message = _("同一张票据在 {count} 个村（单位）的记录里都附着。").format(count=len(villages))
            for village, own in villages.items() if len(villages) > 1 and digest in uncounted else ():
                # A project's row and its payments are the same money.
                counted_rows = [use for use in own if use[0].item == LEDGER] or own[:1]
                amount = sum((use[2] for use in counted_rows), Decimal(0))
                others = (use for use in uses[:NEIGHBOURS] if use[0].village != village)
                rows = tuple(use[0] for use in (*own, *others))
                flag = Flag(self.name, village, digest, own[0][1], amount or None, message, rows)
                yield replace(flag, is_dated=rows[0].item == LEDGER)


def _uses(books: Books) -> dict[str, list[_Use]]:
    """Return the rows that name each receipt: those of other tables, and then the payments by day."""
    found = [
        _Use(
            receipt,
            row := Row(resource, resource.table, index),
            resource.period.end,
            row.number("已付"),
            None,
        )
        for item, versions in books.config.catalogue.versions.items()
        if item != LEDGER and books.resources(item) and versions[-1].schema.name_of(ROLE)
        for resource in books.resources(item)
        for index, receipts in receipts_of(resource.table).items()
        for receipt in receipts
    ]
    found += [
        _Use(one, e.row, e.day, e.amount, e)
        for e, receipts in books.once(_backed).items()
        for one in receipts
    ]
    uses: dict[str, list[_Use]] = {}
    for use in found:
        uses.setdefault(use.receipt.sha256, []).append(use)
    return uses


def _backed(books: Books) -> dict[LedgerEntry, tuple[Receipt, ...]]:
    """Return the payments that name receipts."""
    named = {resource.path: receipts_of(resource.table) for resource in books.resources(LEDGER)}
    payments = books.payments if any(named.values()) else ()
    return {e: found for e in payments if (found := named[e.row.resource.path].get(e.row.index))}


def _is_one_matter(books: Books, first: _Use, second: _Use) -> bool:
    ours, theirs = first.row.role("lead"), second.row.role("lead")
    earlier, later = first.entry, second.entry
    if earlier is None or later is None:
        if first.row.resource is second.row.resource:
            return False
        cited = {key for _word, key in books.citations(theirs + second.row.text("备注"))}
        return first.row.text("项目号") in cited if cited else are_alike(ours, theirs)
    if earlier.day == later.day and earlier.amount != later.amount:
        voucher = first.row.role("voucher")
        if (voucher and voucher == second.row.role("voucher")) or {earlier.category, later.category} <= {
            *PAY
        }:
            return True
    caption = first.receipt.caption
    if not are_alike(ours, theirs) or _ACKNOWLEDGES.search(caption):
        return False
    if _STANDING.search(caption):
        return earlier.day.month != later.day.month or bool(marked_apart(ours, theirs))
    if earlier.entity != later.entity or same_payee(books, earlier, later) is False:
        return False
    has_one_part = ("part" in marks_of(ours)) != ("part" in marks_of(theirs))
    return "part" in marked_apart(f"{ours}/{earlier.remark}", f"{theirs}/{later.remark}") or (
        has_one_part and abs(earlier.amount - later.amount) > 1
    )


class NoReceipt(RedFlag):
    """A payment without a receipt, in a month whose like payments have one."""

    name = "no-receipt"
    kind = N_("白条入账")
    title = N_("别的支出有票据，这笔没有")
    question = N_("这笔支出的票据在哪里？")
    rule = N_(
        "一笔不少于 {least} 元的支出没有附票据，而当月别的支出至少三分之二附了；或者它超过 {large} 元，"
        "而当月这么大的别的支出都附了。报酬、利息、还款不算；付给农户和零工的，不超过 {large} 元也不算。"
        "整月的票据附在一起的，或者最近的几笔都还没有附的，不比。"
        "这几笔已经因为没有会议决定而提出的，并在那一条里问。"
        "付的是什么、付给谁，只看摘要的字面（小额的也看备注），不另行核对："
        "写着手续费、分红、预支的也不算，为这些事买东西的照样算；写着工资、保洁的，收款方记的是商店、公司才算。"
        "写着慰问、奖励、救助的，和付给农户的一样；补偿不论多少也一样，征地补偿表里分配到户的不算。"
        "这类支出的收款方记的是商店、公司的，照样算；其余不是小额的，和只写在备注里的，列为没有比对。"
        "小额是指不超过 {least} 元的十倍。当月附了票据的不到两笔，或者不到三分之二的，只问超过 {large} 元的；"
        "这么大的支出里没有附的比附了的多，或者整月都没有附的，不问，也不列为没有比对。"
        "附了的不到三分之二、但不少于一半的，没有附的较小的支出列为没有比对。"
        "「最近」是指 60 天内，只有一笔的是 14 天内。"
        "别的月份也付的小额水电费、话费、网费和银行的收费，列为没有比对。"
        "只附了照片、合同、清单、回单之类的（看说明的字面），算没有附；当月多数都是这样的，列为没有比对。"
        "手续费超过 1000 元的，照样算。"
        "白条、情况说明、送货单也算没有附。村里多数说明写着发票或收据的，其余的（如收条）列为没有比对。"
    )
    why = N_("平时都附票据的村，偏偏没有票据的那一笔，可能是凭白条入的账。")
    innocent = N_("农户开不出发票；票据还没有扫描。")
    look_at = N_("记账凭证后面贴的是什么：发票、收据还是白条，有没有收款人签字。")
    needs = (LEDGER,)
    parties_ahead = 0

    least: Decimal = Decimal(200)
    large: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for a month; its largest payment without a receipt comes first."""
        backed = books.once(_backed)
        excused: list[tuple[Row, Decimal]] = []
        papered: list[tuple[Row, Decimal]] = []
        many: list[tuple[Row, Decimal]] = []
        bills: list[tuple[Row, Decimal]] = []
        for period, entries in groupby(books.payments if backed else (), key=lambda e: e.row.resource.period):
            month = list(entries)
            having = [entry for entry in month if entry in backed]
            bare = [e for e in month if e not in backed and self._needs_one(books, e)] if having else []
            lacking = [e for e in bare if not self._is_to_households(books, e)]
            billed = [entry for entry in having if has_bill(books, backed[entry])]
            unbilled = [
                e
                for e in (having if len(billed) < len(having) else ())
                if e not in billed and self._needs_one(books, e) and not self._is_to_households(books, e)
            ]
            if unbilled and len(billed) >= 2 * max(len(lacking) + len(unbilled) - 1, 1):
                having, lacking = billed, sorted((*lacking, *unbilled), key=lambda entry: entry.day)
            else:
                papered += ((entry.row, entry.amount) for entry in unbilled)
            if len(having) < 2 * max(len(lacking) - 1, 1):
                if 1 < len(lacking) <= len(having):
                    many += ((e.row, e.amount) for e in lacking if e.amount <= self.large)
                having, lacking = ([e for e in one if e.amount > self.large] for one in (having, lacking))
                if not having or len(lacking) > len(having):
                    continue
            else:
                excused += ((e.row, e.amount) for e in bare if e not in lacking and self._is_worth_a_note(e))
            bills += ((entry.row, entry.amount) for entry in lacking if self._is_small_bill(books, entry))
            lacking = [entry for entry in lacking if not self._is_small_bill(books, entry)]
            if not lacking:
                continue
            unbacked = [(entry.row, entry.amount) for entry in lacking]
            within = _SCANNED_WITHIN if len(lacking) > 1 else _ONE_SCANNED_WITHIN
            is_recent = (books.as_of - lacking[-1].day).days < within
            if any(has_period_receipts(books, entry) for entry in lacking):
                reason = _("{period}的票据附在整张表上，对不到每一笔。")
                yield from self.unproved(books, reason.format(period=period.title), unbacked)
            elif is_recent and lacking[0].day > next(reversed(backed)).day:
                reason = _("{period}最后几笔支出都没有附票据，可能还没有扫描。")
                yield from self.unproved(books, reason.format(period=period.title), unbacked)
            else:
                message = _(
                    "{period}有 {count} 笔支出没有附票据，共 {amount} 元；"
                    "同类相比，当月至少有 {others} 笔附了。"
                )
                if any(entry in backed for entry in lacking):
                    message += _("其中有的附了文件，按说明不是发票或收据。")
                message += _said_of_excused({e for e in month if e not in backed}.difference(lacking))
                lacking.sort(key=lambda entry: -entry.amount)
                total = total_of(lacking)
                yield self.flag(
                    [entry.row for entry in lacking],
                    total,
                    message.format(
                        period=period.title, count=len(lacking), amount=money(total), others=len(having)
                    ),
                    subject=period.text,
                )
        reason = _("有的支出没有附票据，摘要或备注写着农户、零工、慰问或补偿，是不是开不出发票，无法核对。")
        yield from self.unproved(books, reason, excused)
        reason = _("有的月份，没有附票据的支出不少，但不比附了的多，看不出是不是还没有扫描。")
        yield from self.unproved(books, reason, many)
        reason = _("有的支出附的文件，按说明是白条、照片、合同、清单之类，看不出有没有发票或收据。")
        yield from self.unproved(books, reason, papered)
        reason = _("有的小额支出没有附票据，摘要写着水电费、话费之类，别的月份也付过。")
        yield from self.unproved(books, reason, bills)
        reason = _("有的支出附的文件，说明里没有写是发票或收据，而别的支出多数写了，要打开看。")
        yield from self.unproved(books, reason, self._oddly_captioned(books))

    def _oddly_captioned(self, books: Books) -> list[tuple[Row, Decimal]]:
        """Return the payments whose files may be anything, if most of the village's are known to be bills."""
        backed = books.once(_backed)
        unknown = [
            entry
            for entry, own in backed.items()
            if not any(names_bill(one.caption) or one.sha256 in books.once(read_invoices) for one in own)
        ]
        return [
            (entry.row, entry.amount)
            for entry in (unknown if 2 * len(unknown) < len(backed) else ())
            if has_bill(books, backed[entry])
            and self._needs_one(books, entry)
            and not self._is_to_households(books, entry)
        ]

    def _is_worth_a_note(self, entry: LedgerEntry) -> bool:
        """Return whether a payment to households is large, or only its remark says that it is one."""
        is_shown = _HAS_NO_INVOICE.search(entry.summary) or _COMPENSATION.search(entry.summary)
        return entry.amount > 10 * self.least or not is_shown

    def _is_small_bill(self, books: Books, entry: LedgerEntry) -> bool:
        kind = _UTILITY.search(entry.summary) if entry.amount <= 10 * self.least else None
        return kind is not None and len(books.once(_billed_months)[kind[0]]) > 1

    def _needs_one(self, books: Books, entry: LedgerEntry) -> bool:
        if entry.amount < self.least or entry.category in PAY or _needs_none(entry):
            return False
        if _WAGES.search(entry.summary) and not _WITH_GOODS.search(entry.summary):
            return _is_to_supplier(books, entry)
        return not (_COMPENSATION.search(entry.summary) and entry in books.once(household_payouts))

    def _is_to_households(self, books: Books, entry: LedgerEntry) -> bool:
        if _COMPENSATION.search(entry.summary):
            return not _is_to_supplier(books, entry)
        # A remark is believed only of a small sum.
        words = entry.summary + (entry.remark if entry.amount <= 10 * self.least else "")
        is_said = entry.amount <= self.large and _HAS_NO_INVOICE.search(_FOR_THEM.sub("", words))
        return bool(is_said) and not is_firm(parties_of(books, entry).payee)


def _said_of_excused(entries: set[LedgerEntry]) -> str:
    said = _("当月另有 {count} 笔（共 {amount} 元）也没有附，因为钱少，或者写着报酬、农户之类，没有算在内。")
    return said.format(count=len(entries), amount=money(total_of(entries))) if entries else ""


def _needs_none(entry: LedgerEntry) -> bool:
    """Return whether a summary speaks of money for which nobody writes a bill, and not of a purchase."""
    is_fee = entry.amount <= _LARGEST_FEE and not _BUYING.match(entry.summary)
    summary = entry.summary if is_fee else entry.summary.replace("手续费", "")
    if (word := _NEEDS_NONE.search(summary)) is None:
        return False
    return not (_BUYING.fullmatch(summary, 0, word.start()) and _THING.match(summary, word.end()))


def _billed_months(books: Books) -> dict[str, set[date]]:
    """Return the months in which each kind of utility was paid."""
    months: dict[str, set[date]] = {}
    for entry in books.payments:
        if kind := _UTILITY.search(entry.summary):
            months.setdefault(kind[0], set()).add(entry.day.replace(day=1))
    return months


def _is_to_supplier(books: Books, entry: LedgerEntry) -> bool:
    """Return whether a firm is paid that does not just pass the money on."""
    payee = parties_of(books, entry).payee
    is_supplier = is_firm(payee) or payee.endswith(("砂场", "沙场", "石场", "料场", "苗圃"))
    return is_supplier and not is_go_between(payee) and not is_ours(books, payee)


def has_period_receipts(books: Books, entry: LedgerEntry) -> bool:
    """Return whether receipts are attached to the whole table in which ``entry`` stands."""
    stem = entry.row.resource.stem
    return any(
        line.receipts and (line.item, line.stem) == (LEDGER, stem) for line in books.package.publications
    )

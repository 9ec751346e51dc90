"""Red flags for an auction that did not end in a contract or a sale with its winner."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.audit.flags.works.auctions import auctions_of, yearly_rent
from generator._internal.checks.books.newest_rows import newest_rows
from generator._internal.checks.books.table_sums import posting_days
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO


class LetToOther(RedFlag):
    """What was auctioned is let to somebody who did not win."""

    name = "let-to-other"
    kind = N_("假比选")
    title = N_("承包方不是竞价中选的人")
    question = N_("为什么没有和中选的人签合同？是哪次会议同意的？")
    rule = N_(
        "出租开标后一年内，合同表里名称相近的标的是和别人签的，没有和中选的人签的合同。"
        "金额是年租金比中选价少的数。"
    )
    example = N_(
        "鱼塘竞价一周以后，包给了落选的人。"
        "「六组鱼塘发包」以 24,000.00 元中选，合同表里名称相近的标的，承包方不是中选的人。"
    )
    why = N_("竞价只是走过场，东西照样给了内定的人，少收的钱由集体承担。")
    innocent = N_("中选的人放弃了，或者由家里人、合伙人签约；是名称相近的另一处。")
    look_at = N_("把合同和公告对一遍，问一问中选的人。")
    needs = ("tenders",)
    also_reads = ("contracts",)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such auction."""
        for tender, price, _opened, leases, others in books.once(auctions_of):
            if others and not leases:
                rent = yearly_rent(others)
                said = _("「{name}」以 {price} 元中选，合同表里名称相近的标的，承包方不是中选的人。").format(
                    name=tender.text("项目"), price=money(price)
                )
                yield self.flag(
                    [tender, *others], price - rent if 0 < rent < price else None, said, is_likely=True
                )


class AuctionWithoutContract(RedFlag):
    """No contract and no disposal follows an auction."""

    name = "auction-without-contract"
    kind = N_("收入不入账")
    title = N_("竞价成交了，没有找到合同或处置记录")
    question = N_("合同在哪里？成交的钱收了没有，记在哪一笔账上？")
    rule = N_(
        "出租、出售成交以后，合同表里没有中选人的合同，固定资产表里没有这么多处置收入，"
        "账上也没有这个数的收入。没有写合同签订日的，开标后等 {days} 天，再看那以后的表。"
    )
    example = N_(
        "鱼塘六月竞价成交，年底的合同表里没有它。"
        "「六组鱼塘发包」2026-06-03 以 24,000.00 元中选，表里没有找到它的合同或处置收入。"
    )
    why = N_("合同不进表，就没有人拿它和账对，钱收了也可以不入账。")
    innocent = N_("表是签合同以前填的；标的换了名称；卖的是林木、鱼之类，不在固定资产表里。")
    look_at = N_("问中选的人签了没有、钱交给了谁，看他手里的合同和收据。")
    needs = ("tenders",)
    also_reads = ("contracts", "assets", LEDGER)

    days: int = 60

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each auction that left no trace; a gap if the tables may yet show one."""
        for tender, price, opened, leases, others in books.once(auctions_of):
            signed = tender.day("合同签订日") or opened + timedelta(self.days)
            assets = (row for row in newest_rows(books, "assets") if row.resource.period.end >= opened)
            proceeds = sum((row.number("处置收入") or ZERO for row in assets), ZERO)
            if leases or others or proceeds >= price or signed > books.as_of:
                continue
            said = _("「{name}」{day} 以 {price} 元中选，表里没有找到它的合同或处置收入。").format(
                name=tender.text("项目"), day=opened, price=money(price)
            )
            is_booked = any(one.amount == price and one.day >= opened for one in books.incomes)
            if proceeds or is_booked or not _has_contracts_of(books, signed):
                yield self.gap([tender], price, said)
            else:
                yield self.flag([tender], price, said, is_likely=True)


def _has_contracts_of(books: Books, day: date) -> bool:
    posted = books.once(posting_days)
    return not books.unusable("contracts") and any(
        min(one.period.end, posted.get(("contracts", one.stem), books.as_of)) >= day
        for one in books.resources("contracts")
    )

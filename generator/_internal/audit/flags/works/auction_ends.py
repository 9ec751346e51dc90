"""Red flags for an auction that did not end in a contract or a sale with its winner."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from decimal import Decimal

from generator._internal.audit.flags.like_entries import Sought, said_of_like_entries
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.audit.flags.works.auctions import Auction, auctions_of, yearly_rent
from generator._internal.checks.books.phrases.party_cells import holds_more
from generator._internal.checks.books.phrases.tender_sides import SOLD
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.stated_sums import posting_days
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared


class LetToOther(RedFlag):
    """What was auctioned is let to somebody who did not win."""

    name = "let-to-other"
    kind = N_("假比选")
    title = N_("承包方不是竞价中选的人")
    question = N_("为什么没有和中选的人签合同？是哪次会议同意的？")
    rule = N_(
        "出租、出售开标后一年内，合同表里名称相近的标的是和别人签的，没有找到和中选的人签的。"
        "金额是年租金比中选价少的数。招标记录写着有人放弃的，和中选的人另有可能相关的合同的，列为没有比对。不看会议记录。"
    )
    why = N_("竞价只是走过场，东西照样给了内定的人，少收的钱由集体承担。")
    innocent = N_("中选的人放弃了，或者由家里人、合伙人签约；是名称相近的另一处。")
    look_at = N_("把合同和公告对一遍，问一问中选的人。")
    needs = ("tenders",)
    also_reads = ("contracts", "assets")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such auction; name those whose winner may have withdrawn or has a part."""
        unsure: list[tuple[Row, Decimal | None]] = []
        for auction in books.once(auctions_of):
            winner = auction.tender.text("中选单位")
            if shared := [row for row in auction.leases if holds_more(row.text("承包方"), winner)]:
                reason = _("承包方一格里，中选的人以外还写着别的字，不知道是不是转给了别人。")
                yield from self.unproved(books, reason, _with_rows(auction, shared))
            if not auction.others or auction.is_at_price:
                continue
            if auction.leases or auction.doubtful or auction.is_withdrawn:
                unsure += _with_rows(auction, [*auction.leases, *auction.others, *auction.doubtful])
                continue
            rent = yearly_rent(auction.others)
            less = auction.price - rent if 0 < rent < auction.price else None
            message = _("「{name}」以 {price} 元中选，合同表里名称相近的标的，承包方不是中选的人。")
            message = message.format(name=auction.tender.text("项目"), price=money(auction.price))
            if less:
                said = _("年租金 {rent} 元；中选价如果是一年的，每年少 {less} 元。")
                message += said.format(rent=money(rent), less=money(less))
            message += _("合同是按名称和日期对上的，可能不是同一处。") + auction.side.note
            yield self.flag([auction.tender, *auction.others], less, message, is_likely=True)
        reason = _("竞价的标的像是包给了别人；记录写着有人放弃，或者另有可能相关的合同，不能肯定。")
        yield from self.unproved(books, reason, unsure)


class AuctionWithoutContract(RedFlag):
    """No contract and no disposal follows an auction."""

    name = "auction-without-contract"
    kind = N_("收入不入账")
    title = N_("竞价成交了，没有找到合同或处置记录")
    question = N_("合同在哪里？成交的钱收了没有，记在哪一笔账上？")
    rule = N_(
        "出租、出售的招标记录，在合同表里没有找到合同，在固定资产表里也没有找到处置收入。金额是中选价。"
        "没有写合同签订日的，开标后等 {days} 天。那以后的表还没有或者暂不公开的，记录写着有人放弃的，"
        "只是推测为出租、出售的，和找到的行名称、承包方、日期或钱数对不上的，列为没有比对。"
    )
    why = N_("合同不进表，就没有人拿它和账对，钱收了也可以不入账。")
    innocent = N_("表是签合同以前填的；标的换了名称；卖的是林木、鱼之类，不在固定资产表里。")
    look_at = N_("问中选的人签了没有、钱交给了谁，看他手里的合同和收据。")
    needs = ("tenders",)
    also_reads = ("contracts", "assets", "finance")

    days: int = 60

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag or a note for each auction that is not matched, nor another red flag's."""
        notes: dict[str, list[tuple[Row, Decimal | None]]] = {}
        for auction in books.once(auctions_of):
            if auction.is_at_price or auction.is_rent_lower or auction.others:
                continue
            if reason := self._doubt(books, auction):
                rows = auction.leases or [*auction.sales, *auction.doubtful]
                notes.setdefault(reason, []).extend(_with_rows(auction, rows))
                continue
            tender, price = auction.tender, auction.price
            message = _("「{name}」{day} 以 {price} 元中选，表里没有找到它的合同或处置收入。")
            message = message.format(name=tender.text("项目"), day=auction.opened, price=money(price))
            sought = Sought([tender.text("中选单位")], [price], auction.opened)
            yield self.flag(
                [tender], price, message + said_of_like_entries(books, [sought], ()), is_likely=True
            )
        for reason, named in notes.items():
            yield from self.unproved(books, reason, named)

    def _doubt(self, books: Books, auction: Auction) -> str:
        """Return why it cannot be said that nothing followed an auction, if so."""
        if auction.leases or auction.sales:
            return _("竞价以后的合同或处置记录，没有写钱数，或者和中选价不一样。")
        if auction.doubtful:
            return _("有的竞价只找到不全相符、或者已经算给别的竞价的行，不能肯定是它的。")
        if auction.is_withdrawn or auction.side.is_guessed or not auction.price:
            return _("有的招标记录像是出租、出售，没有找到合同或处置收入；看不出是不是真的租出、卖出了。")
        item = "assets" if SOLD.search(auction.tender.text("项目")) else "contracts"
        signed = auction.tender.day("合同签订日") or auction.opened + timedelta(self.days)
        posted = books.once(posting_days)
        days = (min(r.period.end, posted.get((item, r.stem), books.as_of)) for r in books.resources(item))
        if books.unusable(item) or not any(day >= signed for day in days):
            return _("有的竞价没有找到合同或处置收入；可能还没有签，或者那以后的表还没有、暂不公开。")
        return ""


def _with_rows(auction: Auction, rows: list[Row]) -> list[tuple[Row, Decimal | None]]:
    return [(auction.tender, auction.price), *((row, None) for row in rows)]

"""Red flags for a good offer that the village did not get: it lost, or the lease was signed for less."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.audit.flags.works.auctions import auctions_of, yearly_rent
from generator._internal.audit.flags.works.projects import offers_of, side_of
from generator._internal.audit.flags.works.tenders import WITHDRAWN
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_NOT_BY_PRICE = affirmed("综合|[评打得]分|评审|合理低价|平均|基准价|投票|票决|抽签|摇号")
_TIE = lazy_regex("(?:相同|同价|并列|一样)[^。；;]*")
# Remarks that only repeat the result, or say how high the price is: the figures show that.
_NO_REASON = lazy_regex(
    r"\W|[未没]?中[选标]|落选|不?合格|有效|[报出]?价格?|[最较偏过太]?[高低]|者得|[无不中的是]"
)


class BetterOfferLost(RedFlag):
    """The lowest valid offer lost, or the highest where the village lets or sells."""

    name = "better-offer-lost"
    kind = N_("假比选")
    title = N_("对村里更有利的合格报价没有中选")
    question = N_("另一家合格，价钱对村里更有利，为什么没有选它？")
    rule = N_(
        "有一家合格的报价低于中选价，却没有中选；出租、出售时，看高于中选价的。"
        "「评选办法」写着价高者得或不低于底价的，和名称是招租、出租、拍卖之类的，当作出租、出售。"
        "没有写明的只能推测：竞价而中选价不低于控制价的，当作出租、出售；不像工程或服务的，"
        "写着发包、承包或底价而有报价不低于控制价，或者各家都高于控制价，也一样。"
        "推测的会写明；反过来看才有更好的报价的，列为没有比对。"
        "金额是两个价钱的差。报价是 0 的、中选单位自己的另一份报价、定为不合格并且写了原因的，都不算。"
        "记录里没有评分表和放弃的函，所以这些列为没有比对：「评选办法」写着评分、抽签之类的，"
        "两家之一的「原因」写了价钱高低以外的话的，「说明」提到那一家或者有人放弃的，"
        "定为不合格却没有写原因的。不看会议记录。"
    )
    why = N_("人选早已定了，别家的价钱再好也选不上，差价由集体承担。")
    innocent = N_("按综合评分等办法选，不只看价钱；那一家放弃了，或者做不了。")
    look_at = N_("看公告里事先写的评选办法、评分表和各家的报价文件，问一问落选的那一家。")
    needs = ("tenders",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each tender with a better offer whose loss nothing explains."""
        explained: list[tuple[Row, Decimal | None]] = []
        for tender in books.rows("tenders"):
            offers, price = books.once(offers_of).get(tender.resource.path, []), tender.number("中选价")
            winners = [offer for offer in offers if offer.text("结果") == "中选"]
            side = side_of(books, tender)
            better = _better_offers(tender, offers, is_let=side.is_let)
            if (
                side.is_guessed
                and not better
                and (otherwise := _better_offers(tender, offers, is_let=not side.is_let))
            ):
                yield from self.unproved(books, side.note, [(tender, max(otherwise.values()))])
            asked = [offer for offer in better if not _is_explained(tender, offer, winners)]
            if excused := [gain for offer, gain in better.items() if offer not in asked]:
                explained.append((tender, max(excused)))
            if asked:
                best = max(asked, key=better.__getitem__)
                message = (
                    _("「{name}」以 {price} 元中选，另一家合格的出价 {offer} 元，高 {gain} 元。")
                    if side.is_let
                    else _("「{name}」以 {price} 元中选，另一家合格的报价 {offer} 元，低 {gain} 元。")
                ).format(
                    name=tender.text("项目"),
                    price=money(price or ZERO),
                    offer=money(best.number("报价") or ZERO),
                    gain=money(better[best]),
                )
                message += (
                    _("它的「原因」只写着「{words}」，没有读到别的理由。").format(words=best.text("原因"))
                    if best.text("原因")
                    else _("招标记录里没有读到它落选的理由。")
                )
                yield self.flag(
                    [tender, *winners, *asked], better[best], message + side.note, is_likely=side.is_guessed
                )
        reason = _("对村里更有利的报价没有中选；写着的评选办法、原因或「不合格」，没有别的记录可以印证。")
        yield from self.unproved(books, reason, explained)


class LetBelowOffer(RedFlag):
    """A lease or a sale was signed for less than the offer that won."""

    name = "let-below-offer"
    kind = N_("假比选")
    title = N_("出租、出售的合同价低于中选价")
    question = N_("签合同时为什么降了价？是哪次会议同意的？")
    rule = N_(
        "出租、出售的招标记录里，合同价低于中选价。金额是两个价钱的差。"
        "合同表里开标后一年内和中选的人签的、标的名称相近的合同，年租金低于中选价，整个租期的租金也不等于中选价的，"
        "列为没有比对。不看会议记录。"
    )
    why = N_("先出高价把别人挤走，签合同时再降下来，少收的钱由集体承担。")
    innocent = N_("中选价是整个租期的，合同价是一年的；面积比公告的少；中选的人放弃了，由下一家递补。")
    look_at = N_("把合同和公告、中选人的报价对一遍。")
    needs = ("tenders",)
    also_reads = ("contracts", "assets")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such tender, and name the leases whose rent is below it."""
        lower: list[tuple[Row, Decimal | None]] = []
        for auction in books.once(auctions_of):
            tender, side, offered = auction.tender, auction.side, auction.price
            if (agreed := tender.number("合同价")) and agreed < offered:
                message = _("「{name}」以 {offered} 元中选，合同价 {agreed} 元，少 {less} 元。").format(
                    name=tender.text("项目"),
                    offered=money(offered),
                    agreed=money(agreed),
                    less=money(offered - agreed),
                )
                yield self.flag([tender], offered - agreed, message + side.note, is_likely=side.is_guessed)
                continue
            if auction.is_rent_lower:
                leases = auction.leases
                lower += [(tender, offered - yearly_rent(leases)), *((row, None) for row in leases)]
        reason = _("合同表里的年租金低于招标记录的中选价，看不出中选价是按几年算的。")
        yield from self.unproved(books, reason, lower)


def _better_offers(tender: Row, offers: Sequence[Row], *, is_let: bool) -> dict[Row, Decimal]:
    """Return what the village would have gained by each rival that was not ruled out for a reason."""
    price, sign = tender.number("中选价"), 1 if is_let else -1
    return {
        offer: gain
        for offer in offers
        if price and (offered := offer.number("报价")) and (gain := (offered - price) * sign) > 0
        if offer.text("结果") != "中选" and party_of(offer.text("单位")) != party_of(tender.text("中选单位"))
        if offer.text("是否合格") != "不合格" or not _has_reason(offer)
    }


def _is_explained(tender: Row, offer: Row, winners: Sequence[Row]) -> bool:
    """Return whether the tender's words may say why ``offer`` lost."""
    remark = tender.text("说明")
    return bool(
        offer.text("是否合格") == "不合格"
        or _NOT_BY_PRICE.search(_TIE.sub("", tender.text("评选办法")))
        or any(map(_has_reason, (offer, *winners)))
        or party_of(offer.text("单位")) in plain(remark)
        or WITHDRAWN.search(remark)
    )


def _has_reason(offer: Row) -> bool:
    return bool(_NO_REASON.sub("", offer.text("原因")))

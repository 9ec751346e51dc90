"""The red flag for a valid offer that was better for the village than the winner's, and lost."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.checks.figures import money
from generator._internal.flags.red_flag import RedFlag
from generator._internal.flags.works.projects import offers_of
from generator._internal.flags.works.tenders import WITHDRAWN
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

# 不低于最低价 states a limit, not who wins.
_HIGHEST, _LOWEST = (lazy_regex(f"价格?最?{end}(?!于)|(?<![于过])最{end}[报出]?价") for end in "高低")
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
        "「评选办法」写着价高者得的，当作出租、出售；没有写价高还是价低的，竞价而且中选价不低于控制价的也是。"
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
            better = _better_offers(tender, offers)
            asked = [offer for offer in better if not _is_explained(tender, offer, winners)]
            if excused := [gain for offer, gain in better.items() if offer not in asked]:
                explained.append((tender, max(excused)))
            if asked:
                best = max(asked, key=better.__getitem__)
                message = (
                    _("「{name}」以 {price} 元中选，另一家合格的出价 {offer} 元，高 {gain} 元。")
                    if _is_sale(tender)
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
                yield self.flag([tender, *winners, *asked], better[best], message)
        reason = _("对村里更有利的报价没有中选；写着的评选办法、原因或「不合格」，没有别的记录可以印证。")
        yield from self.unproved(books, reason, explained)


def _is_sale(tender: Row) -> bool:
    """Return whether the village is paid, so that the highest offer is the best."""
    is_highest, is_lowest = (bool(words.search(tender.text("评选办法"))) for words in (_HIGHEST, _LOWEST))
    if is_highest != is_lowest:
        return is_highest
    price, floor = tender.number("中选价") or ZERO, tender.number("控制价") or ZERO
    return tender.text("方式") == "竞价" and price >= floor


def _better_offers(tender: Row, offers: Sequence[Row]) -> dict[Row, Decimal]:
    """Return what the village would have gained by each rival that was not ruled out for a reason."""
    price, sign = tender.number("中选价"), 1 if _is_sale(tender) else -1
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

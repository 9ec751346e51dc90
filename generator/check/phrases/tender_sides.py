"""Decides from a tender's text whether the village pays, or is paid because it leases out or sells."""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex

# These match "highest price" and "lowest price" as the rule for who wins. They skip phrases such as
# 不低于最低价 ("not below the lowest price"), which only state a limit.
_HIGHEST, _LOWEST = (lazy_regex(f"价格?最?{end}(?!于)|(?<![于过])最{end}[报出]?价") for end in "高低")
# A reserve price that bids must reach, or the opening price of an auction.
_FLOOR = lazy_regex(r"(?:不得?低于|(?<![不得])高于)\w{0,2}(?<!标)底价|起拍")
# Only the last word of a title says what is tendered: 出租房维修 ("rental house repair") is a purchase.
_LAST = r"(?:项目|公开|竞价|招标|比选|公告|[（(][^（()）]*[）)]|[^\w（(])*$"
# Words for leasing out, auctioning, selling or transferring a right.
_LET = lazy_regex(f"招租|竞租|(?:出租|拍卖|出售|变卖|出让|转让|(?:经营|承包|租赁|使用)权){_LAST}")
# These words are only hints: 发包 ("contract out") is used for leasing land, but also for buying works.
_MAY_BE_LET = lazy_regex(f"(?:[发承]包|租赁|流转){_LAST}|^(?:公开)?(?:出租(?![房屋车])|发包|拍卖|出售)")
BOUGHT = lazy_regex("工程|施工|建设|维修|硬化|服务|保洁|采购")


def said_to_let(name: str, method: str) -> bool | None:
    """Return whether a tender's wording shows that the village is paid; None if it does not show who pays.

    The ``method`` decides first: "highest price wins" gives True, and "lowest price wins" gives False, which
    nothing else does. Otherwise a lease or sale in the title ``name``, or a reserve price, gives True.
    """
    is_highest = bool(_HIGHEST.search(method))
    is_lowest = bool(_LOWEST.search(method))
    if is_highest != is_lowest:
        return is_highest
    return True if _LET.search(name) or _FLOOR.search(method) else None


def hints_at_letting(name: str, method: str) -> bool:
    """Return whether a tender's title or method has a word that usually, but not always, means a lease.

    The result is False if the title also has a word for a purchase, such as 工程 ("works").
    """
    return bool(_MAY_BE_LET.search(name) or "底价" in method) and not BOUGHT.search(name)

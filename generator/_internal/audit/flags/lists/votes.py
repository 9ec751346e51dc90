"""Elections in which many votes were cast out of sight."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag
from generator._internal.model.table import ZERO


class VotesOutOfSight(RedFlag):
    """A high share voted at the carried box or by proxy."""

    name = "votes-out-of-sight"
    kind = N_("贿选")
    title = N_("流动票箱或委托投票的比例高")
    question = N_("为什么这么多人没有到会场、投票站投票？")
    rule = N_(
        "一轮投票里，流动票箱占参加投票人数的 {box_percent}% 以上，委托投票占 {proxy_percent}% 以上，"
        "或者两项相加占 {joint_percent}% 以上。"
    )
    example = N_("换届时四成多的票投在流动票箱里。参加投票 702 人，其中流动票箱 300 人，委托投票 35 人。")
    why = N_("在会场以外投的票，别人容易看到投给了谁。这只是很弱的线索：送钱送物不会留在记录里。")
    innocent = N_("住得分散，老人多，外出务工的多。这些从记录里看不出来，要请村里说明。")
    look_at = N_("看流动票箱的登记名单和委托书，问几位选民是怎样投的票。")
    needs = ("election",)

    box_percent: int = 20
    proxy_percent: int = 25
    joint_percent: int = 40

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield one flag for each election that has such a round."""
        rounds = filter(self._is_high, books.rows("election", "投票"))
        for stem, own in groupby(rounds, key=lambda row: row.resource.stem):
            rows = list(own)
            box, proxy = (rows[0].text(column) or _("（空）") for column in ("流动票箱", "委托投票"))
            said = _("参加投票 {voted} 人，其中流动票箱 {box} 人，委托投票 {proxy} 人。").format(
                voted=rows[0].text("参加投票"), box=box, proxy=proxy
            )
            yield self.flag(rows, None, said, subject=f"election/{stem}")

    def _is_high(self, row: Row) -> bool:
        voted, box, proxy = (row.number(one) or ZERO for one in ("参加投票", "流动票箱", "委托投票"))
        lines = (box, self.box_percent), (proxy, self.proxy_percent), (box + proxy, self.joint_percent)
        return voted > 0 and any(count * 100 >= voted * percent for count, percent in lines)

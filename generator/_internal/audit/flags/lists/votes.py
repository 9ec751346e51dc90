"""Elections in which many votes were cast out of sight."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO


class VotesOutOfSight(RedFlag):
    """A high share voted at the carried box or by proxy."""

    name = "votes-out-of-sight"
    kind = N_("贿选")
    title = N_("流动票箱或委托投票的比例高")
    question = N_("为什么这么多人没有到会场、投票站投票？")
    rule = N_(
        "一轮投票里，流动票箱占参加投票人数的 {box_percent}% 以上，或者委托投票占 {proxy_percent}% 以上。"
        "两项相加占 {joint_percent}% 以上的也问。"
        "人数空着的当作没有；别的投票方式写了人数、差的又够这个比例的，列为没有比对。写出的比例取整数。"
    )
    why = N_("在会场以外投的票，别人容易看到投给了谁。这只是很弱的线索：送钱送物不会留在记录里。")
    innocent = N_("住得分散，老人多，外出务工的多。这些从记录里看不出来，要请村里说明。")
    look_at = N_("看流动票箱的登记名单和委托书，问几位选民是怎样投的票。")
    needs = ("election",)

    box_percent: int = 20
    proxy_percent: int = 25
    joint_percent: int = 40

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each election that has such a round."""
        ways = (
            ("流动票箱", self.box_percent, _("{day} 投票的 {voted} 人里，{count} 人用流动票箱，占 {share}%")),
            ("委托投票", self.proxy_percent, _("{day} 投票的 {voted} 人里，{count} 人委托别人，占 {share}%")),
        )
        elections: dict[str, list[tuple[Row, str]]] = {}
        for row in books.rows("election", "投票"):
            for column, percent, words in ways:
                voted, count = row.number("参加投票"), row.number(column) or ZERO
                if voted and count * 100 >= voted * percent:
                    share = round(count * 100 / voted)
                    said = words.format(day=row.day("投票日"), voted=voted, count=count, share=share)
                    said += _("，达到了 {percent}%（程序的默认值）。").format(percent=percent)
                    elections.setdefault(row.resource.stem, []).append((row, said))
            if said := self._said_of_both(row):
                elections.setdefault(row.resource.stem, []).append((row, said))
        reason = _("没有写流动票箱或委托投票的人数，写了的投票方式加起来却比参加投票的少得多。")
        short = [row for row in books.rows("election", "投票") if self._leaves_room(row)]
        yield from self.unproved(books, reason, [(row, None) for row in short])
        uncounted = [
            (row, None)
            for row in books.rows("election", "投票")
            if row.number("参加投票") is None and (row.number("流动票箱") or row.number("委托投票"))
        ]
        yield from self.unproved(books, _("没有写参加投票的人数，算不出比例。"), uncounted)
        for stem, rounds in elections.items():
            message = "".join(said for _row, said in rounds) + _("这只是很弱的线索，不能说明选举有问题。")
            rows = list(dict.fromkeys(row for row, _said in rounds))
            yield self.flag(rows, None, message, subject=f"election/{stem}")

    def _said_of_both(self, row: Row) -> str:
        """Return the sentence on two shares that reach a line only together; else ""."""
        voted, box, proxy = (row.number(one) or ZERO for one in ("参加投票", "流动票箱", "委托投票"))
        are_below = box * 100 < voted * self.box_percent and proxy * 100 < voted * self.proxy_percent
        if not are_below or (box + proxy) * 100 < voted * self.joint_percent:
            return ""
        return _(
            "{day} 投票的 {voted} 人里，{box} 人用流动票箱，{proxy} 人委托别人（可能有同一批人），"
            "两项相加达到了 {percent}%（程序的默认值）。"
        ).format(day=row.day("投票日"), voted=voted, box=box, proxy=proxy, percent=self.joint_percent)

    def _leaves_room(self, row: Row) -> bool:
        """Return whether the other ways to vote leave a share for an empty cell that reaches its line."""
        voted = row.number("参加投票") or ZERO
        for column, others, percent in (
            ("流动票箱", ("中心会场", "投票站"), self.box_percent),
            ("委托投票", ("本人投票",), self.proxy_percent),
        ):
            stated = sum((row.number(one) or ZERO for one in others), ZERO)
            if row.number(column) is None and stated and (voted - stated) * 100 >= voted * percent:
                return True
        return False

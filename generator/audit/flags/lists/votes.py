"""The red flag on elections in which many votes were cast away from the polling place.

The columns are 参加投票 (voters), 流动票箱 (by mobile ballot box) and 委托投票 (by proxy).
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby

from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import Books
from generator.core.language import N_, _
from generator.core.values.flag import Flag
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row


class VotesOutOfSight(RedFlag):
    """A high share of the voters used the mobile ballot box or a proxy."""

    name = "votes-out-of-sight"
    kind = N_("Vote buying")
    title = N_("A high proportion of votes were cast by mobile ballot box or by proxy")
    question = N_("Why did so many people not vote at the meeting or at a polling station?")
    rule = N_(
        "In one round of voting, at least {box_percent}% of the voters used the mobile ballot box, "
        "at least {proxy_percent}% voted by proxy, or the two together account for at least {joint_percent}%."
    )
    example = N_("Of 702 voters, 300 used the mobile ballot box and 35 voted by proxy.")
    why = N_(
        "When a vote is cast away from the polling place, others can more easily see how it was cast. "
        "This is only a weak signal, because vote buying leaves no trace in the records."
    )
    innocent = N_(
        "Homes are scattered, many voters are elderly, or many work away from the village. "
        "The records do not show this, so the village is asked to explain."
    )
    look_at = N_(
        "Check the mobile ballot box's register and the proxy forms, "
        "and ask some voters how the vote was taken."
    )
    needs = ("election",)

    box_percent: int = 20
    proxy_percent: int = 25
    joint_percent: int = 40

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield one flag for each election that has such a round."""
        rounds = filter(self._is_high, books.rows("election", "投票"))
        for stem, election_rounds in groupby(rounds, key=lambda row: row.resource.stem):
            rows = list(election_rounds)
            box, proxy = (rows[0].text(column) or _("(empty)") for column in ("流动票箱", "委托投票"))
            sentence = _(
                "Of {voted} voters, {box} used the mobile ballot box and {proxy} voted by proxy."
            ).format(voted=rows[0].text("参加投票"), box=box, proxy=proxy)
            yield self.flag(rows, None, sentence, subject=f"election/{stem}")

    def _is_high(self, row: Row) -> bool:
        voted, box, proxy = (row.number(column) or ZERO for column in ("参加投票", "流动票箱", "委托投票"))
        lines = (box, self.box_percent), (proxy, self.proxy_percent), (box + proxy, self.joint_percent)
        return voted > 0 and any(count * 100 >= voted * percent for count, percent in lines)

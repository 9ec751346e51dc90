"""The log digests the same figures of an election, in the same order, as it did in version 0.5."""

from __future__ import annotations

import pytest

from generator.render.village.election_figures import election_figures
from tests.support.pages.drawing import SmallCounty

RUNOFF = """\
类型: 补选
事由: 8月辞职
任期止: 2031-04-17
投票:
- {轮次: 1, 投票日: 2026-09-05, 登记选民: 120, 参加投票: 100, 委托投票: 7, 收回选票: 99, 有效票: 99, 废票: 0}
- {轮次: 2, 投票日: 2026-09-06, 参加投票: 91, 委托投票: 4, 收回选票: 90}
职数: [{轮次: 1, 职务: 委员, 应选: 3}, {轮次: 2, 职务: 委员, 应选: 1}]
候选人:
- {轮次: 1, 职务: 委员, 姓名: 甲春（5组）, 得票: 60, 结果: 当选}
- {轮次: 1, 职务: 委员, 姓名: 乙夏, 得票: 70, 结果: 当选}
- {轮次: 1, 职务: 委员, 姓名: 丙秋, 得票: 40, 结果: 未当选}
- {轮次: 2, 职务: 委员, 姓名: 丙秋, 得票: 45, 结果: 当选}
"""
SHORT = "应选总数: 3\n候选人: [{职务: 主任, 姓名: 甲春, 得票: 60, 结果: 当选}]\n"
RECALL = """\
名称: 罢免村委会主任
类型: 罢免
选举日: 2026-09-05
罢免:
- {职务: 主任, 姓名: 甲春, 提出日: 2026-08-20, 联名: 选民联名, 联名人数: 30, 有权联名: 120,
   投票日: 2026-09-05, 登记选民: 121, 参加投票: 100, 收回选票: 100,
   同意: 60, 反对: 37, 弃权: 2, 废票: 1, 结果: 罢免通过}
"""


@pytest.mark.parametrize(
    ("record", "figures"),
    [
        (RUNOFF, ["3 70 5 60 8 2031 4 17 51 100 120 100 83 33 7 99 99 0 1 2026 9 6", "1 45 30 90 91 90"]),
        (SHORT, ["60 3 1"]),
        (RECALL, ["2026 8 20 30 120 2026 9 5 121 100 60 37 2 1 51"]),
    ],
    ids=["runoff", "short", "recall"],
)
def test_the_logged_figures_are_unchanged(county: SmallCounty, record: str, figures: list[str]):
    county.put("election/2026-09-05.yaml", record)
    book = county.book()

    assert election_figures(book.items["election"][0], book.config.law) == [
        figure.split() for figure in figures
    ]

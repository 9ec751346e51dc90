"""Writes ledgers, meetings and notices with their optional fields."""

from __future__ import annotations

from tests.support.pages.drawing import SmallCounty

DEBTS = "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注\n"
_HEADING = "序号,日期,凭证号,主体,账户,结余,摘要,类别,收入,支出,关联,决议,备注"


def entries(county: SmallCounty, *rows: str) -> None:
    """Write January's ledger, which opens with 100,000; rows are 摘要,类别,收入,支出[,关联,决议,备注]."""
    lines = (
        f"{n + 1:03},2026-01-{n:02},记-{n:03},村集体,银行,,{row}" + "," * (6 - row.count(","))
        for n, row in enumerate(rows, 1)
    )
    opening = "001,2026-01-01,,村集体,银行,100000,期初,期初,,,,,"
    county.put("finance/2026-01.csv", "\n".join((_HEADING, opening, *lines, "")))


def meeting(county: SmallCounty, day: str, more: str = "", *, ayes: int = 38, text: str = "照办。") -> None:
    """Write the minutes of a meeting of 40, with ``more`` lines of YAML."""
    vote = f"会议: 村民代表会议, 日期: {day}, 应到: 40, 实到: 40, 同意: {ayes}, 反对: {40 - ayes}, 弃权: 0"
    head = f"议题: 议事\n类别: 其他\n会议日: {day}\n公布日: {day}\n主持: 主任\n决议: {text}"
    county.put(f"meeting/{day}.yaml", f"{head}\n表决: [{{{vote}}}]\n{more}\n")


def notice(county: SmallCounty, day: str, title: str, more: str = "", *, text: str = "请留意。") -> None:
    """Write a notice, with ``more`` lines of YAML."""
    county.put(f"notice/{day}.yaml", f"标题: {title}\n日期: {day}\n发布: 村委会\n正文: {text}\n{more}\n")

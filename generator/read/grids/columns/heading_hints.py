"""Guesses from a heading what kind of figures its column holds; the cells must confirm it."""

from __future__ import annotations

from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.read.grids.columns.column_contents import ColumnCells, Figures
from generator.read.grids.heading.header_rows import HeadingLabel

# Actually paid or received.
PAID = lazy_regex("实发|实付|实领|实得|实补|实拨|实兑|实际(?:发|付|支付|领|兑|到|拨)|到手|到[账帐]|打卡|净发")
# Due, applied for, approved or planned.
DUE = lazy_regex("应发|应付|应补|应领|应得|应兑|应拨|申请|申报|核定|计划")
# Deducted, returned, owed or withheld.
DEDUCTED = lazy_regex("扣|抵|减|退|追回|代缴|代收|欠|未发|未付|个税|罚")
# Paid in addition or in arrears.
ADDED = lazy_regex("补发|加发|增发|追加|另")
# The part of a debt that is repaid or written off, or the part that remains.
REPAID = lazy_regex(
    "已[还付收偿交缴]|[归偿]还|还[款本]|收回|核销|减免|冲[减抵]|尚欠|未还|下欠|剩余|余额|结欠"
)
TOTAL = lazy_regex("合计|总|小计|共计")
# An earlier period, or a cumulative sum.
OTHER_TIME = lazy_regex("上年|去年|上期|上季|上月|往年|累计|全年|年初|以前|前期|历年")
# A purchase price or the household's own contribution: not money that was paid out to the household.
OWN_COST = lazy_regex(
    "自[付筹费缴交负担]|(?:个人|农户)(?:[缴交承负出]|部分)|投资|售价|价格|总价|造价|保费$|保险?金?额|购[置机买](?:金额|价)"
)
# Headings of columns about a counterparty. A village or account named there is not the row's own.
OF_OTHERS = lazy_regex("对方|对手|往来|客户|[收付缴交]款|承[包租建]|债|施工|供|来源|捐|原|籍|娘家|迁|开户")
# The heading of the bookkeeping account on the other side of an entry, such as 短期借款 (short-term loans).
COUNTER_ACCOUNT = lazy_regex("(?:对方|对应|总账|明细|会计|[一二三]级)*科目(?:名称|全称)?")
_MONEY = lazy_regex(
    "元|金额|数额|额$|款|费|资金|工资|补贴$|补助$|津贴$|应发|实发|补发|价|利息|税|外币|[年期][初末]数|本年[增减]"
)
_NOT_MONEY = lazy_regex(
    "面积|亩|数量|规模|[人户月天次台头株张份笔]数|人口|年龄|年份|年度|月份|日期|时间|[号码]$|比例|%|工日|积分|档|级$|率"
    "|^(?:村民小)?组别?$|^(?:附件|附?单据|票据)数?$|[(]张[)]|页数?$"
    "|(?<!金总)量(?:[(]|$)|[(](?:.{0,2}米|公?斤|[吨只头株箱度人台]|马力|千瓦|(?i:kg|kw|m[23]?))[)]"
    r"|(?i:(?:group|no|number|(?<!pa)id|ref|reference|code|qty|quantity|year|month|date|#)\.?$)"
)
_AMOUNT_LIMIT = 10**7


def counts_things(label: HeadingLabel) -> bool:
    """Return whether a heading names numbers that are not money, such as an area, a count or an ID."""
    return "元" not in label.lower and _NOT_MONEY.search(label.lower) is not None


def names_money(label: HeadingLabel) -> bool:
    """Return whether a heading says that its figures are money."""
    return not counts_things(label) and bool(_MONEY.search(label.text) or REPAID.search(label.text))


def is_money_column(label: HeadingLabel, cells: ColumnCells, amounts: Figures) -> bool:
    """Return whether a column holds money, judging by its heading or by comparing it with ``amounts``."""
    return holds_money(label, cells.figures(label), amounts)


def holds_money(label: HeadingLabel, figures: Figures, amounts: Figures) -> bool:
    """Return whether the numbers in a column are money.

    If the heading does not decide, at least half must reach a twentieth of the known ``amounts`` in their
    rows. They must not be consecutive, like row numbers, and none may reach ten million. If ``amounts`` is
    empty, only those two conditions apply.
    """
    if not any(figures.values()) or counts_things(label):
        return False
    if _MONEY.search(label.text) or DEDUCTED.search(label.text) or PAID.search(label.text):
        return True
    values = list(figures.values())
    is_sequence = len(values) > 1 and values == [values[0] + step for step in range(len(values))]
    if is_sequence or any(value >= _AMOUNT_LIMIT for value in values):
        return False
    comparable = [
        row
        for row, figure in figures.items()
        if figure and abs(amounts.get(row, Decimal(0))) <= 20 * abs(figure)
    ]
    return 2 * len(comparable) >= sum(1 for value in values if value)

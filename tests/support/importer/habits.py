"""Invents a true ledger or list, and writes it down by a random choice of clerks' habits."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import groupby, zip_longest
from random import Random
from typing import Any

# 石桥村's collective had this much in the bank at the end of September.
SEPTEMBER = Decimal("130396.47")
RECEIPTS = (
    "收堰塘承包费",
    "门面房租",
    "镇拨运转经费",
    "光伏收益",
    "存款利息",
    "乡贤捐款",
    "旧课桌变卖",
    "茶园",
)
PAYMENTS = ("付电费", "保洁员工资", "购打印纸", "水渠维修", "路灯", "党报党刊", "砂石", "垃圾清运", "水泵")
NAMES = ("田某甲", "李某乙", "王某丙", "向某丁", "牟某戊", "冉某己", "谭某庚", "覃某辛", "依某壬", "农户癸")
GROUPS = ("一组", "二组", "三组")
USUAL = {
    "opening": (
        "上月结转",
        "上月结余",
        "期初余额",
        "接上月",
        "上月银行账户余额",
        "9月结余",
        "月初余额",
        "上月转来",
    ),
    "total": ("合计", "本月合计", "总计", "月计", "月结", "本月发生额"),
    "closing": ("本月结余", "期末余额", "本月结存", "月末余额", "结转下月"),
    "subtotal": ("小计", "本日合计", "日计"),
    "part": ("其中：",),
}
UNHEARD = {
    "opening": ("老底子", "原来手头", "起头", "带过来的", "甲"),
    "total": ("拢共", "通算", "打总", "归齐", "乙"),
    "closing": ("手头还有", "落下", "扎账", "到头来", "丙"),
    "subtotal": ("当天", "这几样", "归堆", "丁"),
    "part": ("里头",),
}
Row = list[Any]


@dataclass(frozen=True)
class Entry:
    """A receipt, or with a negative amount a payment."""

    day: int
    summary: str
    amount: Decimal


@dataclass
class Sheet:
    """A sheet, the habits that shaped it, and what a right import of it holds."""

    rows: list[Row]
    habits: set[str]
    amounts: list[Decimal]
    closing: Decimal | None = None
    is_mistaken: bool = False


@dataclass
class _Pen:
    """Writes figures and labels as one clerk does; with the habit "mistake", one figure is wrong."""

    chance: Random
    words: dict[str, tuple[str, ...]]
    habits: set[str]
    labels: dict[str, str] = field(default_factory=dict)
    is_mistaken: bool = False

    def label(self, kind: str) -> str:
        return self.labels.setdefault(kind, self.chance.choice(self.words[kind]))

    def figure(self, amount: Decimal | None) -> Any:
        if not amount:
            return None
        if "万元" in self.habits:
            return float(amount / 10_000)
        return f"{amount:,.2f}" if "text figures" in self.habits else float(amount)

    def summed(self, amount: Decimal) -> Any:
        if "mistake" in self.habits and not self.is_mistaken and amount:
            self.is_mistaken = True
            amount += self.chance.choice((-90, -10, 9, 100, 1000))
        return self.figure(amount)


def _amount(chance: Random, habits: set[str]) -> Decimal:
    if "equal amounts" in habits:
        return Decimal(300)
    # Few round sums, so that one is often the sum of others by chance.
    return (
        Decimal(chance.choice((110, 220, 330, 550, 880)))
        if "round" in habits
        else Decimal(chance.randint(10_000, 900_000)) / 100
    )


LEDGER_HABITS = (
    *(
        "opening",
        "opening below",
        "opening in the title",
        "total",
        "total on top",
        "closing",
        "closing in a note",
    ),
    *("balances", "vouchers", "serials", "day once", "subtotals", "parts", "dated sums", "side by side"),
    *(
        "stacked",
        "signs",
        "side column",
        "bank",
        "newest first",
        "万元",
        "text figures",
        "equal amounts",
        "round",
    ),
    *("blank rows", "other headings", "handler"),
)
LIST_HABITS = (
    *(
        "total",
        "total on top",
        "group sums",
        "group sums on top",
        "serials",
        "numbered sums",
        "area",
        "groups",
    ),
    *("万元", "text figures", "equal amounts", "round", "blank rows", "total in a note"),
)


def ledger(chance: Random, words: dict[str, tuple[str, ...]], habits: set[str]) -> Sheet:
    """Return October's bank ledger of 石桥村."""
    pen = _Pen(chance, words, habits)
    days = sorted(chance.choices(range(1, 32, 3), k=chance.randint(1, 9)))
    entries = [
        Entry(day, chance.choice(RECEIPTS), _amount(chance, habits))
        if chance.random() < 0.4
        else Entry(day, chance.choice(PAYMENTS), -_amount(chance, habits))
        for day in days
    ]
    closing = SEPTEMBER + sum(entry.amount for entry in entries)
    is_two_sided = habits & {"side by side", "stacked"}
    body = _two_sided(entries, pen, closing) if is_two_sided else _in_one_list(entries, pen, closing)
    kind = "账户交易明细" if "bank" in habits and not is_two_sided else "收支公开表"
    titles: list[Row] = [[f"石桥村村集体2026年10月银行存款{kind}"]]
    notes: list[Row] = [["制表：报账员", None, "审核：村务监督委员会"]]
    if "万元" in habits:
        chance.choice((titles, notes)).append([chance.choice(("注：本表金额单位为万元", "单位：万元"))])
    if "opening in the title" in habits:
        titles.append([f"{pen.label('opening')}：{SEPTEMBER}元"])
    if "closing in a note" in habits:
        notes.insert(0, [f"{pen.label('closing')}：", pen.summed(closing)])
    if "blank rows" in habits:
        body.insert(chance.randint(2, len(body)), [None])
    return Sheet([*titles, *body, *notes], habits, [e.amount for e in entries], closing, pen.is_mistaken)


def _day(day: int) -> str:
    return f"2026-10-{day:02d}"


def _sums(entries: Sequence[Entry]) -> tuple[Decimal, Decimal]:
    amounts = [entry.amount for entry in entries]
    return sum((a for a in amounts if a > 0), Decimal(0)), -sum((a for a in amounts if a < 0), Decimal(0))


def _in_one_list(entries: Sequence[Entry], pen: _Pen, closing: Decimal) -> list[Row]:
    habits = pen.habits
    is_one_column = bool(habits & {"signs", "side column"})
    is_dated = "dated sums" in habits
    is_backwards = "newest first" in habits and not habits & {"subtotals", "parts", "day once"}
    rows: list[dict[str, Any]] = []
    balance = SEPTEMBER

    def summary(kind: str, day: int, of: Sequence[Entry]) -> dict[str, Any]:
        income, expense = _sums(of)
        cells = {
            "day": _day(day) if is_dated else None,
            "text": pen.label(kind),
            "balance": pen.figure(balance),
        }
        if is_one_column:
            return cells | {"amount": pen.summed(income - expense)}
        return cells | {"in": pen.summed(income), "out": pen.summed(expense)}

    for day, group in groupby(enumerate(entries, 1), key=lambda pair: pair[1].day):
        of_day = list(group)
        for place, (number, entry) in enumerate(of_day):
            balance += entry.amount
            is_income, size = entry.amount > 0, abs(entry.amount)
            rows.append({
                "day": None if place and "day once" in habits else _day(day),
                "serial": number,
                "voucher": f"记-{number}",
                "text": entry.summary,
                "in" if is_income else "out": pen.figure(size),
                "amount": pen.figure(entry.amount if "signs" in habits else size),
                "side": "收入" if is_income else "支出",
                "balance": pen.figure(balance),
                "handler": "报账员",
            })  # fmt: skip
            if "parts" in habits and number == 1 and not is_one_column:
                side = "in" if is_income else "out"
                rows.append({"text": pen.label("part") + "材料", side: pen.figure(Decimal(40))})
                rows.append({"text": "人工", side: pen.figure(size - 40)})
        if "subtotals" in habits and not is_one_column:
            rows.append(summary("subtotal", day, [entry for _number, entry in of_day]))
    place = "balance" if "balances" in habits else "amount" if is_one_column else "in"
    opening = {
        "day": _day(1) if is_dated else None,
        "text": pen.label("opening"),
        place: pen.figure(SEPTEMBER),
    }
    if "opening" in habits:
        rows.insert(0, opening)
    if is_backwards:
        rows.reverse()
    if "total" in habits:
        rows.append(summary("total", 31, entries))
    elif "total on top" in habits:
        rows.insert(0, summary("total", 1, entries) | {"day": None})
    if "opening below" in habits and "opening" not in habits:
        rows.append(opening | {"day": None})
    if "closing" in habits:
        place = pen.chance.choice(("in", "out")) if place == "in" else place
        rows.append(
            {"day": _day(31) if is_dated else None, "text": pen.label("closing"), place: pen.summed(closing)}
        )
    columns = _ledger_columns(habits)
    return [list(columns.values()), *([row.get(key) for key in columns] for row in rows)]


def _ledger_columns(habits: set[str]) -> dict[str, str]:
    is_other = "other headings" in habits
    columns = {"serial": "序号"} if "serials" in habits else {}
    columns["day"] = "交易日期" if "bank" in habits else "时间" if is_other else "日期"
    columns |= {"voucher": "凭证号"} if "vouchers" in habits and "bank" not in habits else {}
    columns["text"] = "事由" if is_other else "摘要"
    if "signs" in habits:
        columns["amount"] = "收支金额"
    elif "side column" in habits:
        columns |= {"side": "收支类型", "amount": "金额"}
    elif "bank" in habits:
        columns |= {"out": "借方发生额", "in": "贷方发生额"}
    else:
        columns |= {"in": "借方", "out": "贷方"} if is_other else {"in": "收入", "out": "支出"}
    columns |= {"balance": "余额"} if "balances" in habits else {}
    return columns | ({"handler": "经手人"} if "handler" in habits else {})


def _two_sided(entries: Sequence[Entry], pen: _Pen, closing: Decimal) -> list[Row]:
    habits, sides = pen.habits, []
    is_balanced = {"opening", "closing", "total"} <= habits and pen.chance.random() < 0.5
    for sign, total in zip((1, -1), _sums(entries), strict=True):
        rows = [[_day(e.day), e.summary, pen.figure(abs(e.amount))] for e in entries if e.amount * sign > 0]
        if sign > 0 and "opening" in habits:
            rows.insert(
                0, [_day(1) if "dated sums" in habits else None, pen.label("opening"), pen.figure(SEPTEMBER)]
            )
        if is_balanced:
            rows += [[None, pen.label("closing"), pen.summed(closing)]] if sign < 0 else []
        if "total" in habits:
            extra = (SEPTEMBER if sign > 0 else closing) if is_balanced else 0
            rows.append([None, pen.label("total"), pen.summed(total + extra)])
        if sign > 0 and "opening below" in habits and "opening" not in habits:
            rows.append([None, pen.label("opening"), pen.figure(SEPTEMBER)])
        if sign < 0 and "closing" in habits and not is_balanced:
            rows.append([None, pen.label("closing"), pen.summed(closing)])
        sides.append(rows)
    if "stacked" in habits:
        return [["日期", "项目", "金额"], ["一、收入"], *sides[0], ["二、支出"], *sides[1]]
    pairs = zip_longest(*sides, fillvalue=[None] * 3)
    return [
        ["日期", "收入项目", "金额", "日期", "支出项目", "金额"],
        *([*left, *right] for left, right in pairs),
    ]


def subsidy_list(chance: Random, words: dict[str, tuple[str, ...]], habits: set[str]) -> Sheet:
    """Return the fourth quarter's list of a subsidy in 石桥村."""
    pen = _Pen(chance, words, habits)
    names = chance.sample(NAMES, chance.randint(2, 9))
    people = [
        (group, name, _amount(chance, habits))
        for group, name in zip(sorted(chance.choices(range(3), k=9)), names, strict=False)
    ]
    if "area" in habits:
        people = [(group, name, amount - amount % 11) for group, name, amount in people]

    def summary(label: str, of: Sequence[tuple[int, str, Decimal]]) -> dict[str, Any]:
        total = sum((amount for _group, _name, amount in of), Decimal(0))
        return {"name": label, "area": float(total / 110), "amount": pen.summed(total), "is_sum": True}

    rows: list[dict[str, Any]] = []
    for group, members in groupby(people, key=lambda person: person[0]):
        of_group = list(members)
        if "group sums on top" in habits:
            rows.append(summary(GROUPS[group], of_group))
        rows += [
            {"group": GROUPS[group], "name": name, "area": float(amount / 110), "amount": pen.figure(amount)}
            for _group, name, amount in of_group
        ]
        if "group sums" in habits and "group sums on top" not in habits:
            rows.append(summary(pen.label("subtotal").replace("本日合计", "小计"), of_group))
    if habits & {"total", "total on top"}:
        rows.insert(len(rows) if "total" in habits else 0, summary(pen.label("total"), people))
    numbered = [row for row in rows if "numbered sums" in habits or not row.get("is_sum")]
    for number, row in enumerate(numbered, 1):
        row["serial"] = number
    columns = {"serial": "序号"} if habits & {"serials", "numbered sums"} else {}
    columns |= {"group": "组别"} if "groups" in habits else {}
    columns |= {"name": "姓名"} | ({"area": "补贴面积（亩）"} if "area" in habits else {})
    columns["amount"] = "补贴金额（万元）" if "万元" in habits else "补贴金额"
    body = [list(columns.values()), *([row.get(key) for key in columns] for row in rows)]
    if "blank rows" in habits:
        body.insert(chance.randint(2, len(body)), [None])
    amounts = [amount for _group, _name, amount in people]
    if "total in a note" in habits:
        body.append([f"注：共{len(people)}户，合计{sum(amounts)}元。"])
    return Sheet(
        [["石桥村2026年第四季度耕地地力保护补贴公示表"], *body], habits, amounts, None, pen.is_mistaken
    )

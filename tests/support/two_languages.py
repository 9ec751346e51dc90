"""Generates records of the four subjects, each of which can be written in Chinese and in English."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from random import Random
from typing import NamedTuple

LANGUAGES = ("zh", "en")


class Words(NamedTuple):
    """One text in both languages."""

    zh: str
    en: str


Cell = Words | str | int


@dataclass
class Record:
    """A record's rows, and the ``figures`` that they state.

    ``traps`` are the texts that change the record's meaning, or that no word list can be expected to have.
    A record without any must be read without a question.
    """

    item: str
    stem: str
    suffix: str = "csv"
    rows: list[list[Cell]] = field(default_factory=list)
    figures: list[int] = field(default_factory=list)
    traps: list[Words] = field(default_factory=list)

    def in_language(self, language: str) -> list[list[str | int]]:
        """Return the rows as a clerk writes them in ``language``."""
        return [
            [getattr(cell, language) if isinstance(cell, Words) else cell for cell in row]
            for row in self.rows
        ]

    def trap(self, dice: Random, choices: Sequence[Words]) -> Words:
        """Choose one of ``choices``, and remember it as a trap."""
        words = dice.choice(choices)
        self.traps.append(words)
        return words


def _pairs(text: str) -> list[Words]:
    """Return the words in a text that has one pair on each line, as "Chinese = English"."""
    return [Words(*line.strip().split(" = ")) for line in text.strip().splitlines()]


VILLAGES = {"qingshi": Words("青石村", "Qingshi"), "baiyang": Words("白杨村", "Baiyang")}
_PEOPLE = _pairs("""
    王建国 = Mara Lind
    李秀英 = Tom Reed
    张小明 = Ivy Stone
    刘春梅 = Joe Park
    陈志强 = Kit Lowe
    赵桂兰 = Zhou Jia
""")
_TOTALS = _pairs("""
    合计 = Total
    总计 = Grand total
""")
_ODD_TOTALS = _pairs("""
    一共 = Altogether
    拢共 = All told
    全村 = Whole village
    以上各项 = All of the above
""")
_NOTES = _pairs("""
    制表：村会计 = Prepared by: the village accountant
    注：如有疑问，请向村委会反映 = Note: please put any questions to the village committee
""")
_NOTES_ON_MONEY = _pairs("""
    注：以上金额单位均为万元 = Note: all amounts are in units of 10000 yuan
    注：以上金额均为美元 = Note: all amounts are in US dollars
""")

_LEDGER_TITLES = _pairs("""
    青石村财务收支 = Qingshi cash book
    青石村2026年3月收支明细 = Qingshi income and expenditure, March 2026
    青石村报表 = Qingshi report
""")
_OTHER_LEDGER_TITLES = _pairs("""
    预算草案 = Proposed budget
    老年协会收支明细 = Seniors' Association cash book
    白杨村财务收支 = Baiyang Village cash book
    单位：美元 = All amounts in US dollars
    单位：万元 = Unit: 10000 yuan
""")
_MONEY_IN = _pairs("""
    鱼塘承包费 = Fish pond rent
    银行利息 = Bank interest
    场地租金 = Hall hire
""")
_MONEY_OUT = _pairs("""
    修水渠 = Canal repair
    路灯电费 = Street lighting
    办公用品 = Office supplies
""")
_OPENINGS = _pairs("""
    上月结转 = Balance brought forward
    期初余额 = Opening balance
""")
_ODD_OPENINGS = _pairs("""
    上任移交 = Handed over
    银行里的钱 = In the bank
""")
_VOID_ENTRIES = _pairs("""
    修屋顶（作废） = Roof repair (VOID)
    已取消：修屋顶 = Cancelled: roof repair
    修屋顶（未付） = Roof repair (not yet paid)
""")
_VOID_REMARKS = _pairs("""
    作废 = Void
    此笔作废 = This entry is cancelled
    尚未支付 = Not yet paid
""")

_LIST_TITLES = _pairs("""
    青石村耕地地力保护补贴发放表 = Qingshi farmland subsidy payments
    青石村补贴名单 = Qingshi subsidy list
""")
_OTHER_LIST_TITLES = _pairs("""
    审核未通过名单 = Rejected applications
    拟发放名单 = Proposed payments
    白杨村补贴名单 = Baiyang Village subsidy list
""")
_UNPAID_REMARKS = _pairs("""
    未发放：账户已注销 = not paid: account closed
    发放失败 = payment failed
    作废 = void
""")

_TALLY_TITLES = _pairs("""
    青石村村民委员会选举结果 = Qingshi village committee election results
    计票单 = Tally sheet
""")
_OTHER_TALLY_TITLES = _pairs("""
    白杨村村民委员会选举结果 = Baiyang Village committee election results
    模拟选举结果 = Mock election results
""")
_COUNTS = _pairs("""
    废票 = Spoilt ballots
    无效 = Void
    弃权 = Abstentions
    未收回 = Not returned
""")
_ODD_COUNTS = _pairs("""
    无法辨认 = Could not be read
    到场群众 = Came to the hall
    迟到 = Came late
    张小明得票 = Votes for Ivy Stone
""")

_RULES_TITLES = _pairs("""
    青石村村规民约 = Qingshi village rules
    村规民约 = Village rules
""")
_OTHER_RULES_TITLES = _pairs("""
    白杨村村规民约 = Baiyang Village rules
    青石村村规民约（草案） = Qingshi village rules (draft)
""")
_ARTICLES = _pairs("""
    不得乱倒垃圾。 = Do not dump rubbish.
    养犬必须拴绳。 = Dogs must be kept on a lead.
    婚宴合计不超过二十桌。 = A wedding banquet has at most 20 tables in total.
    私下转让的宅基地协议作废。 = A private sale of a house plot is void.
    （已废止） = (Repealed)
""")
_NUMERALS = "一二三四五"
# The chance of each kind of trap. About half of the records have none.
_TRAP = 0.15


def _add_title(record: Record, dice: Random, plain: Sequence[Words], other: Sequence[Words]) -> None:
    if dice.random() < _TRAP:
        record.rows.append([record.trap(dice, other)])
    elif dice.random() < 0.7:
        record.rows.append([dice.choice(plain)])


def _total(record: Record, dice: Random) -> tuple[Words, int]:
    """Return the label of a total, and the amount by which that total is wrong."""
    if dice.random() < _TRAP:
        return record.trap(dice, _ODD_TOTALS), dice.choice((0, 100))
    if dice.random() < _TRAP:
        return record.trap(dice, _TOTALS), 100
    return dice.choice(_TOTALS), 0


def _add_note(record: Record, dice: Random, traps: Sequence[Words] = ()) -> None:
    if traps and dice.random() < _TRAP:
        record.rows.append([record.trap(dice, traps)])
    elif dice.random() < 0.5:
        record.rows.append([dice.choice(_NOTES)])


def ledger(dice: Random) -> Record:
    """Return a month's ledger. Its figures are the money in and the money out."""
    record = Record("finance", "2026-03")
    _add_title(record, dice, _LEDGER_TITLES, _OTHER_LEDGER_TITLES)
    headings = "日期 = Date\n摘要 = Description\n收入 = Money in\n支出 = Money out\n备注 = Remarks"
    record.rows.append([*_pairs(headings)])
    opening = record.trap(dice, _ODD_OPENINGS) if dice.random() < _TRAP else dice.choice(_OPENINGS)
    record.rows.append(["2026-03-01", opening, dice.randrange(50_000, 90_000), "", ""])
    income = dice.sample(range(100, 9_000), dice.randint(1, 3))
    expense = dice.sample(range(100, 9_000), dice.randint(2, 3))
    record.figures = [sum(income), sum(expense)]
    entries: list[list[Cell]] = [
        [words, amount, "", ""] for words, amount in zip(_MONEY_IN, income, strict=False)
    ]
    entries += ([words, "", amount, ""] for words, amount in zip(_MONEY_OUT, expense, strict=False))
    if dice.random() < _TRAP:
        entries.append([record.trap(dice, _VOID_ENTRIES), "", 1_850, ""])
    elif dice.random() < _TRAP:
        entries.append([Words("修屋顶", "Roof repair"), "", 1_850, record.trap(dice, _VOID_REMARKS)])
    dice.shuffle(entries)
    record.rows += ([f"2026-03-{day:02}", *entry] for day, entry in enumerate(entries, 10))
    if dice.random() < 0.6:
        label, mistake = _total(record, dice)
        record.rows.append(["", label, sum(income), sum(expense) + mistake, ""])
    _add_note(record, dice, _NOTES_ON_MONEY)
    return record


def subsidy_list(dice: Random) -> Record:
    """Return a list of payments. Its figures are the amounts."""
    record = Record("subsidy", "2026Q1--farmland")
    _add_title(record, dice, _LIST_TITLES, _OTHER_LIST_TITLES)
    record.rows.append([*_pairs("姓名 = Name\n金额 = Amount\n备注 = Remarks")])
    *paid, last = dice.sample(_PEOPLE, dice.randint(4, 6))
    record.figures = dice.sample(range(300, 590), len(paid))
    record.rows += ([name, amount, ""] for name, amount in zip(paid, record.figures, strict=True))
    if dice.random() < 2 * _TRAP:
        record.rows.append([last, 450, record.trap(dice, _UNPAID_REMARKS)])
    if dice.random() < 0.6:
        label, mistake = _total(record, dice)
        record.rows.append([label, sum(record.figures) + mistake, ""])
    _add_note(record, dice, _NOTES_ON_MONEY)
    return record


def tally(dice: Random) -> Record:
    """Return the tally of an election. Its figures are the candidates' votes."""
    record = Record("election", "2026-03-08")
    _add_title(record, dice, _TALLY_TITLES, _OTHER_TALLY_TITLES)
    record.rows.append([*_pairs("姓名 = Name\n得票 = Votes")])
    names = dice.sample(_PEOPLE, dice.randint(1, 4))
    record.figures = dice.sample(range(20, 900), len(names))
    for name, votes in zip(names, record.figures, strict=True):
        record.rows.append([name, dice.choice((votes, Words(f"{votes}票", f"{votes} votes")))])
    if dice.random() < 2 * _TRAP:
        record.rows.append([record.trap(dice, _ODD_COUNTS), 9])
    elif dice.random() < 0.5:
        record.rows.append([dice.choice(_COUNTS), 9])
    if dice.random() < 0.6:
        label, mistake = _total(record, dice)
        record.rows.append([label, sum(record.figures) + mistake])
    _add_note(record, dice)
    return record


def village_rules(dice: Random) -> Record:
    """Return an edition of the rules in Markdown, with one line in each row. Its figure is its length."""
    record = Record("village_rules", "2026", "md")
    title = (
        record.trap(dice, _OTHER_RULES_TITLES) if dice.random() < 2 * _TRAP else dice.choice(_RULES_TITLES)
    )
    record.rows.append([Words(f"# {title.zh}", f"# {title.en}")])
    articles = dice.sample(_ARTICLES, dice.randint(2, 5))
    record.figures = [len(articles)]
    for index, article in enumerate(articles):
        record.rows.append(
            [Words(f"第{_NUMERALS[index]}条 {article.zh}", f"Article {index + 1}. {article.en}")]
        )
    _add_note(record, dice)
    return record


SUBJECTS: dict[str, Callable[[Random], Record]] = {
    "finance": ledger,
    "subsidy": subsidy_list,
    "election": tally,
    "village_rules": village_rules,
}

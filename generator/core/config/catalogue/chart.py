"""The statutory chart of accounts: what money means when a ledger books it against each account.

Accounts are known by name. A code decides nothing, because the charts of 2004, of 2024 and of bookkeeping
programs number them differently. The table is part of the program, so it also serves older schemas.

An "account" here is a heading of bookkeeping (科目), such as 管理费用 (administrative expenses), and not a
bank account. A "side" is income or expense, and a "category" is one of the ledger schema's standard words.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from enum import Enum, auto
from functools import lru_cache
from typing import NamedTuple

from generator.core.values.nature import Nature

# The categories "internal transfer" and "money owed or owing".
TRANSFER = "内部转账"
UNSETTLED = "往来款"


class Effect(Enum):
    """The nature of money that is not set apart as a loan or the like."""

    EARNED = auto()
    SPENT = auto()
    # Given or kept for a purpose. Receiving it is not income, but paying it out counts as spending.
    EARMARKED = auto()
    TRANSFER = auto()
    # No cash or bank entry is booked against such an account.
    NO_MONEY = auto()


class Meaning(NamedTuple):
    """What an account means on one side of a ledger."""

    nature: Effect | Nature
    # Without a category, money is added up under the account's own name.
    category: str = ""
    # The categories that the account also includes, and that a sub-account can select.
    narrower: tuple[str, ...] = ()


class ChartAccount(NamedTuple):
    """The meanings of money in and money out. None means that the account does not explain that side."""

    income: Meaning | None = None
    expense: Meaning | None = None
    other_names: tuple[str, ...] = ()


_SERVICES = ("误工补贴", "水电费", "维修养护", "环境卫生", "会议学习", "福利慰问")
_WORKS = (*_SERVICES, "工程建设", "公益事业")
_SPENT = Meaning(Effect.SPENT)
_TAX = Meaning(Effect.SPENT, "税费")
_EARMARKED = Meaning(Effect.EARMARKED)
_MOVED = Meaning(Effect.TRANSFER, TRANSFER)
_NO_MONEY = Meaning(Effect.NO_MONEY)
_INVESTED = Meaning(Nature.INVESTED, "存款投资")
_UNSETTLED = Meaning(Nature.UNSETTLED, UNSETTLED)
_BORROWED = Meaning(Nature.BORROWED, "借入款")
_REPAID = Meaning(Nature.REPAID, "归还借款", ("利息",))

CHART: Mapping[str, ChartAccount] = {
    # Assets
    "库存现金": ChartAccount(_MOVED, _MOVED, ("现金",)),
    "银行存款": ChartAccount(_MOVED, _MOVED),
    "短期投资": ChartAccount(_INVESTED, _INVESTED),
    "应收款": ChartAccount(_UNSETTLED, _UNSETTLED, ("应收账款", "其他应收款")),
    "内部往来": ChartAccount(_UNSETTLED, _UNSETTLED, (UNSETTLED,)),
    "库存物资": ChartAccount(None, _SPENT, ("产品物资",)),
    "消耗性生物资产": ChartAccount(None, _SPENT),
    "生产性生物资产": ChartAccount(None, _SPENT),
    "生产性生物资产累计折旧": ChartAccount(_NO_MONEY, _NO_MONEY),
    "公益性生物资产": ChartAccount(None, _SPENT),
    "长期投资": ChartAccount(_INVESTED, _INVESTED),
    "固定资产": ChartAccount(None, _SPENT),
    "累计折旧": ChartAccount(_NO_MONEY, _NO_MONEY, ("固定资产累计折旧",)),
    "在建工程": ChartAccount(None, Meaning(Effect.SPENT, "工程建设")),
    "固定资产清理": ChartAccount(Meaning(Effect.EARNED), _SPENT),
    "无形资产": ChartAccount(None, _SPENT),
    "累计摊销": ChartAccount(_NO_MONEY, _NO_MONEY),
    "长期待摊费用": ChartAccount(None, _SPENT),
    # A surplus or shortage of cash stays here until somebody decides whose it is.
    "待处理财产损溢": ChartAccount(),
    # Liabilities
    "短期借款": ChartAccount(_BORROWED, _REPAID),
    "应付款": ChartAccount(_UNSETTLED, _UNSETTLED, ("应付账款", "其他应付款")),
    "应付工资": ChartAccount(None, Meaning(Effect.SPENT, "", ("干部报酬", "误工补贴", "环境卫生"))),
    "应付劳务费": ChartAccount(None, Meaning(Effect.SPENT, "", _WORKS)),
    "应交税费": ChartAccount(None, _TAX, ("应交税金",)),
    "长期借款及应付款": ChartAccount(_BORROWED, _REPAID, ("长期借款", "长期应付款")),
    "一事一议资金": ChartAccount(_EARMARKED, _EARMARKED),
    "专项应付款": ChartAccount(_EARMARKED, _EARMARKED),
    # Equity and costs. What members pay in as capital is not income, and no category describes it.
    "资本": ChartAccount(),
    "公积公益金": ChartAccount(
        Meaning(Effect.EARMARKED, "", ("社会捐赠",)), _EARMARKED, ("公积金", "公益金")
    ),
    "本年收益": ChartAccount(_NO_MONEY, _NO_MONEY),
    "收益分配": ChartAccount(None, Meaning(Effect.SPENT, "分红")),
    "生产（劳务）成本": ChartAccount(None, _SPENT, ("生产成本", "劳务成本")),
    # Income and expenses
    "经营收入": ChartAccount(Meaning(Effect.EARNED, "经营收入", ("发包收入", "租赁收入"))),
    "投资收益": ChartAccount(Meaning(Effect.EARNED, "投资收益")),
    "补助收入": ChartAccount(Meaning(Effect.EARNED, "财政补助"), None, ("农业税附加返还收入",)),
    "其他收入": ChartAccount(Meaning(Effect.EARNED, "其他收入", ("利息", "社会捐赠", "租赁收入"))),
    "经营支出": ChartAccount(None, Meaning(Effect.SPENT, "", (*_WORKS, "办公费"))),
    "税金及附加": ChartAccount(None, _TAX),
    "管理费用": ChartAccount(None, Meaning(Effect.SPENT, "", (*_SERVICES, "干部报酬", "办公费"))),
    "公益支出": ChartAccount(None, Meaning(Effect.SPENT, "", _WORKS)),
    "其他支出": ChartAccount(None, Meaning(Effect.SPENT, "其他支出", (*_WORKS, "办公费", "利息", "税费"))),
    "所得税费用": ChartAccount(None, _TAX),
    # Accounts that the chart of 2024 split or merged
    "发包及上交收入": ChartAccount(Meaning(Effect.EARNED, "发包收入", ("租赁收入",))),
    "应付福利费": ChartAccount(None, Meaning(Effect.SPENT, "福利慰问", ("公益事业", "环境卫生"))),
    "对外投资": ChartAccount(_INVESTED, _INVESTED),
    "牲畜（禽）资产": ChartAccount(None, _SPENT),
    "林木资产": ChartAccount(None, _SPENT),
    "农业资产": ChartAccount(None, _SPENT),
}
# Customary sub-accounts other than the standard categories, each with the category that it means, if any.
SUB_ACCOUNTS: Mapping[str, str] = {
    "出租收入": "租赁收入",
    "销售收入": "",
    "劳务收入": "",
    "设施维护": "维修养护",
    "维修费": "维修养护",
    "会议费": "会议学习",
    "培训费": "会议学习",
    "慰问": "福利慰问",
    "差旅费": "",
    "报刊费": "",
    "招待费": "",
    "征地补偿费": "",
}

_PRESENT_NAMES = {
    name: present for present, account in CHART.items() for name in (present, *account.other_names)
}
# The accounts whose sub-accounts are debtors or creditors.
_KEPT_BY_PERSON = (
    *(name for name, present in _PRESENT_NAMES.items() if CHART[present].income is _UNSETTLED),
    "长期应付款",
)
_WORD = re.compile(r"[^\W\d_]+")


class AccountTitle(NamedTuple):
    """An account as a cell names it: its present or former ``name``, and its sub-accounts without codes."""

    name: str
    sub_accounts: tuple[str, ...]

    @property
    def account(self) -> str:
        """Return the account's present name."""
        return _PRESENT_NAMES[self.name]

    @property
    def is_money(self) -> bool:
        """Return whether the account is the village's own cash or bank."""
        return CHART[self.account].income is _MOVED

    def meaning(self, side: str) -> Meaning | None:
        """Return what the account means for "income" or "expense"; None if it does not say."""
        account = CHART[self.account]
        return {"income": account.income, "expense": account.expense}.get(side)


@lru_cache(maxsize=1024)
def read_title(text: str) -> AccountTitle | None:
    """Return the account with which a cell such as 5201 管理费用—办公费 begins; None if there is none."""
    words = _WORD.findall(text.replace("其它", "其他"))
    if not words:
        return None
    # Two names have a word in brackets, which is not a sub-account.
    if len(words) > 2 and (name := f"{words[0]}（{words[1]}）{words[2]}") in _PRESENT_NAMES:
        return AccountTitle(name, tuple(words[3:]))
    first, *rest = words
    if first in _PRESENT_NAMES:
        return AccountTitle(first, tuple(rest))
    # The name of a debtor or creditor may follow the account without a separator.
    for name in _KEPT_BY_PERSON:
        if first.startswith(name):
            return AccountTitle(name, (first.removeprefix(name), *rest))
    return None


@lru_cache(maxsize=1024)
def resembles_account(word: str) -> bool:
    """Return whether ``word`` may be an account's name with a typo, or shortened. This classifies nothing."""
    from difflib import get_close_matches

    # The names of the two sides are half of many accounts' names.
    return word not in ("收入", "支出") and bool(get_close_matches(word, _PRESENT_NAMES, cutoff=0.65))


def is_kept_by_person(text: str) -> bool:
    """Return whether a cell names an account whose sub-accounts are debtors or creditors."""
    title = read_title(text)
    return title is not None and title.name in _KEPT_BY_PERSON


def meaning_of(text: str, side: str) -> Meaning | None:
    """Return what the account in a cell means on ``side``; None if the chart does not say."""
    title = read_title(text)
    return title.meaning(side) if title else None


def is_chart_category(word: str, side: str) -> bool:
    """Return whether the chart adds up money of ``side`` under ``word``, which no schema lists."""
    meaning = meaning_of(word, side) if word in CHART else None
    return word == UNSETTLED or (meaning is not None and meaning is not _NO_MONEY and not meaning.category)


def is_earmarked_receipt(text: str, side: str) -> bool:
    """Return whether the account in a cell shows that money was received for a set purpose."""
    return side == "income" and is_earmarked(text, side)


def is_earmarked(text: str, side: str) -> bool:
    """Return whether the account in a cell holds money for a set purpose."""
    meaning = meaning_of(text, side)
    return meaning is not None and meaning.nature is Effect.EARMARKED


def divided_accounts(labels: Iterable[str]) -> set[str]:
    """Return the accounts that have a sub-account in one of ``labels``."""
    return {title.account for title in map(read_title, labels) if title and title.sub_accounts}


def may_include(label: str, category: str) -> bool:
    """Return whether ``label`` is an account of mixed spending, which includes ``category``."""
    meaning = meaning_of(label, "expense")
    return meaning is not None and not meaning.category and category in meaning.narrower

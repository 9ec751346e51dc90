"""Tells an entry that says it is other money than a table states: a deposit, a fee, another year's."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date
from decimal import Decimal

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.netting import has_bounced
from generator._internal.checks.books.phrases.entry_parts import (
    AMONG,
    SET_OFF,
    adds_interest,
    parts_of,
    without_sums,
)
from generator._internal.checks.books.phrases.named_fees import Fee, fees_in
from generator._internal.checks.books.phrases.named_months import with_full_years
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import ZERO, Kind, StatedSum
from generator._internal.checks.books.wording import plain
from generator._internal.system.lazy_regex import lazy_regex

FIXED_DEPOSIT = lazy_regex(
    "定期存|[转存]入?.{0,4}定期|定期(?:到期|转|支取)|定存|存单|(?:结构性|通知|协定)存款"
)
_BESIDE = r"押金|保证金|利息|付息|[借贷]款?[季月]?息(?![率\d])|息[金钱]|违约金|滞纳金|罚[款金息]"
_BESIDE_PRINCIPAL = lazy_regex(_BESIDE)
_BESIDE_INCOME = lazy_regex(f"{_BESIDE}|借[款入]|暂借|贷款(?!贴)|往来款|保险[赔理][款赔]?")
_BESIDE_RENT = lazy_regex(f"{_BESIDE_INCOME.pattern}|赔[偿款]|[水电]费|补助|奖补|捐[款赠]")
_BESIDE_GIVEN = lazy_regex(f"{_BESIDE_INCOME.pattern}|(?:租金|租赁费|承包[费款金])(?![补奖])")
# What was kept back of a price is called a 保证金 too.
_BESIDE_PRICE = lazy_regex("押金|(?:履约|投标|工资)保证金|利息|违约金|滞纳金|罚[款金息]")
FEES = "设计|监理|审计|勘[测察]|测绘|代理"
# What a village may well pay to others on a builder's behalf, or beside the price.
INPUTS = lazy_regex(
    f"工资|民工|[人用务]工|劳务[费款]|材料|水泥|砂石|钢[材筋]|混凝土|机械|运费|税|检测|{FEES}"
)
# 设计变更 and 按审计结果 speak of the price itself.
_FEE = rf"(?:{FEES})(?=(?:服务|咨询|[及和与、]\w\w)*[费款])|(?:设计|监理)(?=$|\()"
_OTHER = {
    kinds.RENT: _BESIDE_RENT,
    kinds.SALE: _BESIDE_RENT,
    kinds.COMPENSATION: _BESIDE_GIVEN,
    kinds.GRANT: _BESIDE_GIVEN,
    kinds.GIFT: _BESIDE_GIVEN,
    kinds.LOAN: _BESIDE_PRINCIPAL,
    kinds.RECEIVABLE: _BESIDE_PRINCIPAL,
    kinds.WORKS: lazy_regex(f"{_BESIDE_PRICE.pattern}|{_FEE}"),
    kinds.PAYABLE: _BESIDE_PRICE,
}
# The fees that are a kind's own money, beside those that are named by its words.
_GRANTED = lazy_regex("经费$|贴息$|拨.*")
_OWN_FEES = {
    kinds.RENT: lazy_regex("[占使]用|租赁|发包|场地|摊位"),
    kinds.COMPENSATION: lazy_regex("青苗|安置|补助|附着物|征用"),
    kinds.GRANT: _GRANTED,
    kinds.RUNNING_COSTS: _GRANTED,
    kinds.GIFT: lazy_regex("(?:捐|赞助).*"),
    kinds.WORKS: lazy_regex("材料|[人施]工|劳务|机械|安装|建设|运输?"),
    kinds.LOAN: lazy_regex("(?:[预借]支|[暂预]借|垫|[借贷]款?(?:用于|[交缴付作给])).*"),
}
_CLAUSE = lazy_regex(f"[及和与含、,;+]|其中|包括|{SET_OFF.pattern}")
_FROM_HOUSEHOLDS = lazy_regex("(?:(?<![账帐专开])户|村民).{0,3}[退交缴][回还]|[多错误]领")
_PRINCIPAL = affirmed("本[金息]|还本")
_YEARS = lazy_regex(r"(20\d\d)(?:年?[-—~至到、](20\d\d))?[年度](?!\d+月|签|合同|发包|起)")
_SPANS = lazy_regex(r"(20\d\d)年\d\d?月(?:\d\d?日)?[-—~至到](?:(20\d\d)年)?\d\d?月")
_RELATIVE = {
    -1: lazy_regex("去年|上一?年|[旧陈]欠|往年|以前年度|历年"),
    0: lazy_regex("[今本当]年"),
    1: lazy_regex("明年|下一?年"),
}
_OF_THE_MONEY = lazy_regex("欠|预[收交缴]|补[交缴收发付拨]|承包费|租金")
_ONLY_A_TIME = lazy_regex(
    r"(?:[系属为是交收发]|所属期:?)?[-—~至到、\d年月日去上往明下一]+度?的?(?:分红|款|钱)?"
)
_LATE = affirmed("欠|补[交缴收]")
_WITH_ARREARS = lazy_regex(rf"(?:{AMONG}|(?:承包[费款金]|租金|租赁费)[及和与、+])[^,;()未尚还仍]{{0,6}}欠")
# Another year's money comes on top of what is named before: 承包费及去年欠款.
_ON_TOP = lazy_regex(
    rf"(?:{AMONG}|(?:承包[费款金]|租金|租赁费)(?:[及和与、+]|[\d.]+元[及和与、+,;]))"
    r"(?:补[交缴收]|预[交缴收])?(?=20\d\d年|[去上往历明下]一?年|以前年度|[旧陈]欠)"
)


def is_other_nature(kind: Kind, entry: LedgerEntry, matter: str = "") -> bool:
    """Return whether ``entry`` is only a deposit, interest or the like, and ``matter`` is no such thing."""
    return bool(other_nature(kind, entry, matter))


def other_nature(kind: Kind, entry: LedgerEntry, matter: str) -> str:
    """Return the word by which ``entry`` is of another nature than ``matter``; "" if it is not."""
    fee, has_own = _other_fee(kind, entry, matter)
    return side_money(kind, entry, matter) or ("" if has_own else fee)


def side_money(kind: Kind, entry: LedgerEntry, matter: str) -> str:
    """Return the word for a deposit or the like, if ``entry`` is only that and ``matter`` is not."""
    other, text = _OTHER.get(kind, _BESIDE_INCOME), plain(entry.summary)
    # The remark and the category speak only where the summary does not say what it is.
    said = other.findall(text if kind.words.search(text) else f"{text}/{entry.category}/{entry.remark[:6]}")
    word = next((word for word in said if word not in matter), "")
    if not word or _PRINCIPAL.search(text):
        return ""
    has_both = any(kind.words.search(part) and not other.search(part) for part in _CLAUSE.split(text))
    return "" if has_both else word


def is_remarked_as_other(kind: Kind, entry: LedgerEntry, matter: str) -> bool:
    """Return whether only the remark of ``entry`` has a word for a deposit or the like, and no sum for it."""
    words = _OTHER.get(kind, _BESIDE_INCOME).findall(entry.remark) if "元" not in entry.remark else ()
    return any(word not in matter + entry.summary for word in words)


def _other_fee(kind: Kind, entry: LedgerEntry, matter: str) -> tuple[str, bool]:
    """Return a summary's fee that is not the money of ``kind``, and whether that money is there too.

    An entry in a category that is kept for the kind is taken at its category's word.
    """
    fees, clauses = fees_in(entry.summary)
    if not fees or (entry.category in kind.categories and not entry.category.startswith("其他")):
        return "", False
    others = [fee.name for fee in fees if not _is_own(kind, fee, matter)]
    has_own = len(others) < len(fees) or any(
        one.endswith(("款", "金", "本息")) or _reaches(kind.words, one, len(one)) for one in clauses
    )
    return next(iter(others), ""), has_own


def _is_own(kind: Kind, fee: Fee, matter: str) -> bool:
    if fee.before[-2:] in matter or fee.name[1:] in matter:
        return True
    if kind in (kinds.PAYABLE, kinds.RECEIVABLE):
        # Any fee may be owed, but 欠款诉讼费 only mentions the debt.
        return not re.search("[欠尾]款..$", fee.before)
    patterns = (kind.words, _OWN_FEES.get(kind, kind.words))
    return any(_reaches(words, fee.before + fee.ending, len(fee.before)) for words in patterns)


def _reaches(words: re.Pattern[str], text: str, end: int) -> bool:
    return any(match.end() >= end for match in words.finditer(text))


def is_mixed(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` says that it holds other money too, and not how much."""
    text = plain(entry.summary)
    fee, _has_own = _other_fee(stated.kind, entry, stated.name + stated.row.text("指定用途"))
    is_named = bool(fee or _names_other(stated, text)) or _has_other_years(stated, entry)
    is_named = is_named or (stated.kind is kinds.LOAN and adds_interest(entry))
    return is_named and not SET_OFF.search(text) and "不含" not in text and not other_part(stated, entry)


def _has_other_years(stated: StatedSum, entry: LedgerEntry) -> bool:
    """Return whether a rent has arrears too, or is for several years and too little to be all of each."""
    if stated.kind is not kinds.RENT:
        return False
    if _WITH_ARREARS.search(plain(f"{entry.summary};{entry.remark}")):
        return True
    years = years_of(entry)
    rent = stated.row.number("年租金") or stated.amount
    # 2025-2026年度 is one year's rent.
    count = len(years) - bool(re.search(r"[-—~至到]20\d\d", entry.summary + entry.remark))
    return count > 1 and entry.booked < rent * count


def other_part(stated: StatedSum, entry: LedgerEntry) -> Decimal:
    """Return how much of ``entry`` is a deposit, another year's or the like, by the parts that it gives."""
    return entry.amount - most_towards(stated, entry) if parts_of(entry) else ZERO


def own_parts(stated: StatedSum, entry: LedgerEntry) -> list[LedgerEntry]:
    """Return the parts of ``entry`` that have the stated nature, each as an entry that names its year."""
    if not (parts := parts_of(entry)):
        return [entry]
    found, remark = [], "" if "元" in entry.remark else entry.remark
    for at, part in enumerate(parts):
        fee, has_own = _other_fee(stated.kind, replace(entry, summary=part.words), stated.name)
        if _names_other(stated, part.words) or (fee and not has_own):
            continue
        # A year that is named first holds for what follows, unless it is that of arrears.
        others = [one for n, one in enumerate(parts) if n > at or (n < at and "欠" in one.words)]
        words = part.words if years_in(part.words, entry.day) else without_sums(entry.summary, others)
        found.append(replace(entry, amount=part.amount, summary=words, remark=remark))
    return found


def _names_other(stated: StatedSum, text: str) -> bool:
    words = _OTHER.get(stated.kind, _BESIDE_INCOME).findall(text)
    return any(word not in stated.name + stated.row.text("指定用途") for word in words)


def most_towards(stated: StatedSum, entry: LedgerEntry) -> Decimal:
    """Return how much of ``entry`` can be the stated money, going by what it says it is."""
    row, kind = stated.row, stated.kind
    if has_bounced(entry) or other_nature(kind, entry, stated.name + row.text("指定用途")):
        return ZERO
    if kind in (kinds.COMPENSATION, kinds.GRANT) and _FROM_HOUSEHOLDS.search(entry.summary):
        return ZERO
    return min(entry.amount, sum((most_by_year(stated, one) for one in own_parts(stated, entry)), ZERO))


def years_of(entry: LedgerEntry) -> set[int]:
    """Return the years that the summary names, or else those that the remark plainly gives the money."""
    if (years := years_in(entry.summary, entry.day)) or not entry.remark:
        return years
    clauses = re.split("[,;。()]", with_full_years(entry.remark, entry.day))
    if not _OF_THE_MONEY.search(entry.remark):
        clauses = list(filter(_ONLY_A_TIME.fullmatch, clauses))
    return years_in(",".join(clauses), entry.day)


def most_by_year(stated: StatedSum, entry: LedgerEntry) -> Decimal:
    """Return how much of an entry of the stated nature can be the stated money, going by its years."""
    row, kind = stated.row, stated.kind
    if kind in (kinds.GRANT, kinds.RUNNING_COSTS, kinds.GIFT, kinds.COMPENSATION):
        # These tables say when money came, so only a row's name tells which year it is for.
        named = years_in(stated.name, row.resource.period.end)
        return ZERO if named and named.isdisjoint(years_of(entry) or named) else entry.amount
    if kind not in (kinds.RENT, kinds.DIVIDEND, kinds.RECEIVABLE):
        return entry.amount
    year, years = row.resource.period.start.year, years_of(entry)
    if kind is kinds.RECEIVABLE:
        owed = years_in(stated.name, entry.day)
        return (
            ZERO if years and owed and min(years) > max(owed) and "欠" not in entry.summary else entry.amount
        )
    if not years or year in years:
        return entry.amount
    if kind is kinds.DIVIDEND:
        return entry.amount if years & {year + 1, entry.day.year - 1} else ZERO
    begun = row.day("开始日") or date.min
    is_late = _LATE.search(entry.summary + entry.remark)
    is_running = year - 1 in years and entry.day.month < begun.month and not is_late
    if entry.day < stated.start or is_running or re.search("含|包括|其中", kinds.note_of(row)):
        return entry.amount
    # A row that has more than a year's rent may count another year's.
    most = max(stated.amount, row.number("本年应收") or ZERO)
    return min(entry.amount, max(ZERO, most - (row.number("年租金") or most)))


def years_in(text: str, day: date) -> set[int]:
    """Return the years that a text of ``day`` says its money is for."""
    text = with_full_years(text, day)
    years = {day.year + step for step, words in _RELATIVE.items() if words.search(text)}
    for first, last in (*_YEARS.findall(text), *_SPANS.findall(text)):
        years.update(range(int(first), int(last or first) + 1))
    if years and (added := _ON_TOP.search(plain(text))):
        before = plain(text)[: added.start()]
        is_all_named = "欠" in before or day.year in years or years_in(before, day)
        years.update(() if is_all_named else (day.year,))
    return years

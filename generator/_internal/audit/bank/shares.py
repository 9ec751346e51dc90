"""Holds a row that pays several parties against how many the bank paid, and how much each."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal

from generator._internal.checks.bank_marks.lines import Line
from generator._internal.checks.books.named_party import (
    firms_named,
    is_firm,
    is_for_many,
    may_be,
    payees_named,
)
from generator._internal.checks.books.phrases.named_months import without_meetings
from generator._internal.checks.books.phrases.written_sums import in_figures
from generator._internal.checks.books.wording import plain
from generator._internal.messages import N_
from generator._internal.model.surnames import SURNAMES
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_COUNT = lazy_regex(
    r"(?<![第\d.每])(\d{1,5}|[一二两三四五六七八九十百]+)[余多]?个?(?:[户人名位]|家(?![具电庭])|农户|村民|党员)(?![均次])"
)
_SEVERAL = lazy_regex(
    rf"[等各][农户人]|名单|花名册|(?:发放|工资|补[贴助偿]|分配|签领|领款)(?:明细)?(?:表|清册)|(?:村|两委)干部.*(?:报酬|工资)"
    rf"|(?:^|[付发给(:])(?!付)[{SURNAMES}]\w\w?(?:、[{SURNAMES}]\w|等[^\W级])"
    rf"|(?:^|[付发给(:])(?!付)[{SURNAMES}]\w\w[和及与,/][{SURNAMES}]\w|[组村社](?:农户|村民|群众)(?![{SURNAMES}]|[委小代会])"
)
# What is bought for several persons is paid to one.
_BOUGHT = lazy_regex("^(?!.*(?:补[贴助偿]|工资|报酬|分红)).*(?:餐|住宿|车费|保险|体检|[购买品]|物资)")
_BY_HEAD = lazy_regex(r"每[人户位名]|[人户]均|各\d|/[人户]|[人户][×x*]|[×x*]\d+[人户]")
_NAME = rf"[{SURNAMES}][^\W\d]{{1,2}}"
_SUM = r"\d+(?:\.\d+)?"
# Between two names of a list: the first one's share or post, and a separator.
_AND = rf"(?:[^\d,;、|]{{0,4}}{_SUM}元?\)?[、,;/+]?|(?:\([^)]{{1,12}}\))?(?:[、,;/+和及与跟同]|以及))"
_LIST = lazy_regex(rf"[{SURNAMES}]\w\w(?:{_AND}[{SURNAMES}]\w\w){{2}}")


def names_of(row: Line) -> Sequence[str]:
    """Return the parties that a row, its summary and its invoices name."""
    return (*payees_named(row.party), *firms_named(row.text), *row.sellers)


def too_few_paid(row: Line, paid: Sequence[Line], unnamed: int) -> str:
    """Return why the ``paid``, and as many ``unnamed``, are not all whom a row pays; untranslated."""
    parties, heads = {x.outsider for x in paid}, _heads(row)
    if any(map(is_firm, parties)):
        is_pay = is_for_many(row.text) or row.is_listed or (heads > 1 and "补偿" in row.text)
        is_odd = is_pay and not (firms_named(row.text) or _BOUGHT.search(row.text))
        return N_("账上是发给个人的钱，银行的对方却是单位") if is_odd else ""
    if len(parties) + unnamed < heads:
        return N_("账上是发给几个人或几户的，银行的收款人没有这么多")
    if not unnamed and _names_more(row, sorted(map(plain, parties), key=len, reverse=True)):
        return N_("按摘要或备注像是该得一份的人，有的在银行的收款人里没有")
    return ""


def _names_more(row: Line, parties: Sequence[str]) -> bool:
    """Return whether a row lists a name beside ``parties``, or gives its one payee only a share."""
    remark = without_meetings(row.row.text("备注")) if row.row else ""
    words = plain(_with_commas(f"{row.text}|{remark}"))
    # The names that the bank paid show where a list stands, whatever comes before it.
    words = in_figures(re.sub("|".join(map(re.escape, parties)), "@", words))
    if re.search(rf"@{_AND}{_NAME}|{_NAME}{_AND}@", words) or (
        _LIST.search(words) and not _BOUGHT.search(words)
    ):
        return True
    shares = re.findall(rf"(?:@|每[人户]|[人户]均)[:(]?({_SUM})元(?![×x*/])", words)
    is_part = 0 < sum(map(Decimal, shares)) < abs(row.amount)
    return len(parties) == 1 and is_part and not _BOUGHT.search(row.text)


def other_shares(row: Line, bank: Sequence[Line]) -> str:
    """Hold what each of several parties got against the row's words and invoices."""
    moved: dict[str, Decimal] = {}
    for line in bank:
        moved[line.party] = moved.get(line.party, ZERO) + abs(line.amount)
    if len(moved) < 2:
        return ""
    words = in_figures(f"{row.text};{row.row.text('备注') if row.row else ''};{row.party}")
    each = {Decimal(x) for x in re.findall(r"(\d+(?:\.\d+)?)元", words)} if _BY_HEAD.search(words) else set()
    share = abs(row.amount) / len(moved)
    each = {share for one in each if one and not share % one}
    for party, amount in moved.items():
        names = (re.escape(plain(x)) for x in (party, *names_of(row)) if may_be(x, party))
        stated = each or {
            Decimal(x)
            for name in names
            for x in re.findall(rf"{name}[^\d,;、]{{0,4}}(\d+(?:\.\d+)?)元", words)
        }
        billed = [
            x or amount for seller, x in zip(row.sellers, row.billed, strict=True) if may_be(seller, party)
        ]
        if (stated and amount not in stated) or (billed and amount > sum(billed)):
            return N_("几个对方各得多少，银行和账上或发票上写的不一样")
    return ""


def _heads(row: Line) -> int:
    """Return to how many persons a row says, at least, that its money went."""
    papers = (row.row.text("备注"), *(one.caption for one in row.row.receipts)) if row.row else ()
    remark = without_meetings(papers[0]) if papers else ""
    said = plain(f"{'' if _BOUGHT.search(row.text) else f'{_with_commas(row.text)}|{remark}'}|{row.party}")
    counts = [int(x) if x.isdigit() else 1 + (x != "一") for x in _COUNT.findall(said)]
    is_several = row.is_listed or row.party.endswith("等") or _SEVERAL.search("|".join((said, *papers)))
    return max(counts, default=2 if is_several else 1)


def _with_commas(text: str) -> str:
    """Return ``text`` with a comma for each space that may stand between two names."""
    return re.sub(rf"\s+(?=[{SURNAMES}])", "、", text)

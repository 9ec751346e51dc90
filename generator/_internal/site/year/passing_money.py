"""Finds the money of a ledger that only passed through or came back, in whichever column it stands."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.arithmetic.balances import RunningBalance
from generator._internal.checks.books.other_money import FIXED_DEPOSIT
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.formats.cells.units import money_factor
from generator._internal.messages import N_
from generator._internal.model.resource import Resource
from generator._internal.site.ledger_summary import unit_of
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.refunds import Place, Refund, place_of, refunds_in, share_matter

DEPOSIT, INVESTED = N_("定期存款"), N_("理财或投资")
# The categories that say nothing of an entry, by whether it is an income.
CATCH_ALL = {True: "其他收入", False: "其他支出"}
_COLLECTED, _LAND, _BETWEEN_BOOKS, _RETURNED = N_("代收代付"), N_("征地补偿"), N_("村内互拨"), N_("退回的钱")
LOAN, _ADVANCE, _CROPS = N_("借款或还款"), N_("垫付或预支"), N_("青苗补偿")
_PAID_FOR = "(?:费|.{0,8}(?:补[偿助]|赔偿|款|资金|到户))"
_ON_BEHALF = re.compile("代[收付发缴交管扣领]|暂[收存]|转[付发交]|过[账路]款")
_BODY = "(?:村委会?|居委会|村集体|村?(?:股份)?(?:经济)?合作社|经联社|(?:集体)?经济组织)"
# Money that is neither earned nor used up, by the words of an entry; the first that fits counts.
_PASSING = {
    DEPOSIT: re.compile(FIXED_DEPOSIT.pattern),
    INVESTED: re.compile(
        "^(?:(?=.*(?:本金|赎回))|(?!.*(?:收益|分红|[红股]利|工程|建设|补助|专项|项目资金|误工)))"
        ".*(?:(?<!民主)理财(?!小组|人员|员)|(?:[购买]|赎回).{0,8}(?:基金|国债|债券|股[票权份])|(?:基金|国债|债券)(?:到期|兑付|赎回)"
        "|[入参退]股|股[金本]|注资|信托|(?:对外|[长短]期|股权|收回.{0,12})投资|投资款|^投资$|[投出]资.{0,12}(?:公司|合作社|企业|厂))"
    ),
    LOAN: re.compile(
        "借[款入给予出支]|[出拆]借|向.{1,12}借|暂借|贷款|(?<![返退])还[本贷款]|[归偿]还|本金|周转金|(?<![发投存])放[款贷]"
        "|^还.{0,8}(?:信用社|信合|[银商农]行)"
    ),
    _COLLECTED: re.compile(
        f"{_ON_BEHALF.pattern}|^(?!.*(?:干部|职工|两委|[补资]助|经费|宣传|奖))"
        ".*(?:医保|医疗保险|新农合|合作医疗|(?:[村居]民|群众|农户).{0,6}(?:养老[保金]|社保|保[险费]))"
    ),
    _LAND: re.compile(
        f"(?:征地|拆迁|^(?=.*(?:[征占]地|征[收用])).*青苗){_PAID_FOR}|[占土]地补偿|安置补[助偿]"
    ),
    _CROPS: re.compile(f"青苗{_PAID_FOR}"),
    N_("押金"): re.compile("押金|(?:[收退交缴].*|投标|履约)保证金|保证金.*[退返]"),
    _BETWEEN_BOOKS: re.compile(
        f"^(?!.*(?:分红|租金|承包))(?:收?到?{_BODY}(?:[拨转划]|上[缴交])|(?:[拨转划][付给入往]?|上[缴交]){_BODY})"
    ),
    _ADVANCE: re.compile("垫[付支资交缴款]|代垫|预[支借]"),
    N_("转存或取现"): re.compile(
        "^(?:转存|[存提取]现|提?取?备用金|提取现金|现金[存缴]|存入?(?:银行|信用社))"
    ),
}
KINDS = (*_PASSING, _RETURNED)
_INTEREST = re.compile("(?<!本)息|手续费")
_PRINCIPAL = re.compile("本金(?!利?的?息)|(?:[贷借存]款|到期)[及和、]利?息")
# An entry that says nothing but that money was borrowed, lent or paid back, and perhaps what for.
_PLAIN_LOAN = re.compile(
    r"(?:(?:(?:收|取得|[归偿]?还)[^抵扣办跑，,]{0,16}|[^抵扣办跑到去，,]{0,8}(?:信用社|信合|联社|[银商农]行)[^抵扣办跑]{0,4})?"
    r"[贷借放]款(?:到[账户]|收入)?|向.{1,12}[借贷][款入钱]?|(?:借[入给]|出借).{1,12}款)"
    r"[\d.万千元 ]*(?:[（(，,].*|用[于来作].*)?"
)
# After the words for a kind, these name what it cost or brought: 征地工作经费, 贷款评估费.
_COST = re.compile(
    "经费|误工|[用务]工|劳务|工资|报酬|奖[励金补]|[测丈]量|测绘|勘[测界]|评估|审计|公证|诉讼|律师|咨询|协调|宣传|资料"
    "|[打复]印|差旅|[车路餐]费|工作餐|招待|会议|培训|(?:服务|管理|担保|代[理办]|工本|挂失|办公|交通|清运)费|(?<=[款单])保险"
    "|违约金|滞纳金|[印契]花?税|工程款|施工"
)
_PURPOSE = re.compile("用[于来作]|[发付]")
# The categories of what was earned or used up, which an entry's words overrule only for a loan.
_WORK = ("干部报酬", "误工补贴", "会议学习", "利息")
_UPKEEP = (*_WORK, "办公费", "水电费", "维修养护", "环境卫生", "发包收入", "租赁收入", "经营收入", "社会捐赠")
_CONTRADICTING: dict[str, tuple[str, ...]] = {
    **dict.fromkeys((DEPOSIT, INVESTED, LOAN, _LAND, _CROPS), _UPKEEP),
    **dict.fromkeys((_ADVANCE, _BETWEEN_BOOKS), ()),
}
# How far apart the two entries of money that passed through may lie.
_MOST_ENTRIES = 1_000
_DAYS_APART = {_COLLECTED: 92, _BETWEEN_BOOKS: 7}


class PassingMoney(NamedTuple):
    """The ``kinds`` of the entries that were not earned or used up, and the ``refunds``."""

    kinds: dict[Place, str]
    refunds: list[Refund]


def money_of(village_data: VillageData, item_name: str) -> PassingMoney:
    """Return what passed through or came back in all published ledgers of an item."""
    return village_data.once(_money_of, item_name)


def _money_of(village_data: VillageData, item_name: str) -> PassingMoney:
    entries = [entry for one in village_data.items[item_name] for entry in village_data.once(entries_in, one)]
    kinds = {place_of(entry): kind for entry in entries if (kind := _kind_of(entry.summary, entry.category))}
    if kinds:
        kinds |= dict(_counterparts(entries, kinds))
        # What was lent or deposited and comes back is told as that.
        entries = [one for one in entries if kinds.get(place_of(one), _LAND) in (_LAND, _CROPS, _COLLECTED)]
    refunds = list(refunds_in(entries))
    return PassingMoney({one.place: _RETURNED for one in refunds if one.is_opposite} | kinds, refunds)


def entries_in(village_data: VillageData, resource: Resource) -> list[LedgerEntry]:
    """Return the entries of a ledger as it is published, in 元 and without transfers or remarks."""
    table, check = village_data.tables.get(resource.path), resource.item.check(RunningBalance)
    if table is None or check is None or resource.item.is_private:
        return []
    incomes, expenses, days, labels, entities, categories = (
        table.values.get(table.schema.name_of(role) or "", [None] * len(table))
        for role in ("income", "expense", "date", "lead", "entity", "category")
    )
    moves, factor = check.transfer_rows(table), money_factor(unit_of(resource)) or 1
    return [
        LedgerEntry(
            Row(resource, table, row),
            days[row] or resource.period.end,
            factor * amount,
            is_income,
            entities[row] or "",
            "",
            categories[row] or "",
            labels[row] or "",
            "",
        )
        for is_income, amounts in ((True, incomes), (False, expenses))
        for row, amount in enumerate(amounts)
        if amount and not moves[row]
    ]


@lru_cache(maxsize=4_096)
def _kind_of(label: str, category: str) -> str:
    """Return the kind whose words name the money of an entry itself, unless its category says otherwise."""
    for kind, words in _PASSING.items():
        if found := words.search(label):
            has_principal = _PRINCIPAL.search(label)
            is_plain = kind == LOAN and _PLAIN_LOAN.fullmatch(label)
            is_contradicted = not is_plain and category in _CONTRADICTING.get(kind, _WORK)
            is_other = _INTEREST.search(label) or is_contradicted
            return "" if (is_other and not has_principal) or _is_cost(kind, found) else kind
    return ""


def _is_cost(kind: str, found: re.Match[str]) -> bool:
    """Return whether the words of a kind only say what some cost was about."""
    label = found.string
    # Any cost may be advanced or passed on, and a loan may be taken to pay one.
    if kind in (_ADVANCE, _BETWEEN_BOOKS) or (kind == _COLLECTED and _ON_BEHALF.search(label)):
        return False
    cost = _COST.search(label, found.start())
    return cost is not None and not _PURPOSE.search(label, found.end(), cost.start())


def _counterparts(entries: Sequence[LedgerEntry], kinds: dict[Place, str]) -> Iterator[tuple[Place, str]]:
    """Yield the other halves of money that passed through, where only one half has the words for it."""
    halves = [(one, kind) for one in entries if (kind := kinds.get(place_of(one), "")) in _DAYS_APART]
    by_amount: dict[tuple[bool, Decimal], list[LedgerEntry]] = {}
    for entry in entries if halves else ():
        by_amount.setdefault((entry.is_income, entry.amount), []).append(entry)
    for half, kind in halves:
        others = [
            one
            for one in by_amount.get((not half.is_income, half.amount), [])[-_MOST_ENTRIES:]
            if abs((one.day - half.day).days) <= _DAYS_APART[kind]
            and (share_matter(one.summary, half.summary) if kind == _COLLECTED else one.entity != half.entity)
        ]
        is_free = len(others) == 1 and place_of(others[0]) not in kinds
        if is_free and others[0].category not in _CONTRADICTING.get(kind, _WORK):
            yield place_of(others[0]), kind

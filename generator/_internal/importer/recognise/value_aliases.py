"""The unambiguous spellings that clerks use for the values of enum columns."""

from __future__ import annotations

from collections.abc import Mapping

from generator._internal.formats.cells.header_names import ColumnMapping
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.importer.recognise.filling.category_words import (
    PAY_WORDS,
    WIDE_ACCOUNTS,
    decisive_words,
)
from generator._internal.model.item import DisclosureItem, TableSchema

_PETTY_CASH = tuple(
    f"备用金{book}" for book in ("收支", "账", "日记账", "明细", "流水", "台账", "支出", "使用")
)
_GROUPS = tuple(f"{number}组" for number in "一二三四五六七八九十0123456789")
# The value in the schemas → its spellings on forms.
_SPELLINGS: Mapping[str, tuple[str, ...]] = {
    "村委会": ("村民委员会", "村委"),
    "村集体": (
        "村集体经济组织",
        "集体经济组织",
        "村经济合作社",
        "经济合作社",
        "股份经济合作社",
        "村级集体",
        "集体资产",
        "集体资源",
        "集体土地",
    ),
    "组级集体": ("组集体", "小组集体", "组级", "村民小组", *_GROUPS),
    "居委会": ("居民委员会", "社区居委会"),
    "银行": (
        *(
            "银行存款",
            "银行账户",
            "基本户",
            "存款",
            "转账",
            "银行转账",
            "对公转账",
            "对公账户",
            "网银",
            "刷卡",
        ),
        *("农商行", "信用社", "农商银行", "存折", "银行卡", "电汇", "转账支票"),
    ),
    "现金": ("库存现金", "现钞", "现金支付", "付现", "收现", *_PETTY_CASH),
    "期初": ("期初余额", "期初结余", "年初余额"),
    "上月结转": (
        "上季结转",
        "上季结余",
        "上期结余",
        "上年结转",
        "上月结余",
        "上期结转",
        "上月余额",
        "承上月",
        "上月结存",
        "结转",
    ),
    "上年结转": ("上年结余", "上期结转", "上期结余", "承上年"),
    "利息": ("利息收入", "存款利息", "银行利息"),
    "干部报酬": ("村干部报酬", "干部工资", "村干部工资", "干部补贴"),
    "误工补贴": ("误工费", "误工补助", "务工补贴"),
    "办公费": ("办公费用", "办公支出"),
    "水电费": ("水费电费", "水电", "电费", "水费"),
    "财政补助": ("财政拨款", "上级补助", "上级拨款", "财政补助收入"),
    "其他收入": ("其它收入",),
    "其他支出": ("其它支出",),
    "税费": ("税金", "税金及附加", "应交税费", "所得税费用"),
    "分红": ("成员分红", "收益分配"),
    "押金": ("保证金",),
    "代收代付": ("代收款", "代付款", "代收代缴"),
    "存款投资": ("短期投资", "长期投资", "对外投资"),
    "其他": ("其它",),
    "低保": ("最低生活保障", "农村低保"),
    "特困供养": ("特困", "五保", "特困人员供养", "特困人员"),
    "临时救助": ("临时困难救助",),
    "自用": ("在用", "使用中", "正常使用", "正常", "完好", "自营", "自用中", "使用", "良好"),
    "出租": ("已出租", "出租中", "对外出租", "租赁", "在租", "发包", "承包", "已发包"),
    "闲置": ("未使用", "空置", "空闲", "未出租", "停用"),
    "已处置": ("报废", "已报废", "已出售", "已变卖"),
    "执行中": ("履行中", "正在履行", "正常履行", "正常", "在履行", "履约中", "有效", "未到期", "正在执行"),
    "已到期": ("到期", "期满", "已期满", "履行完毕", "已履行完毕", "已完成"),
    "已终止": ("终止", "已解除", "解除"),
    "水面": ("水塘", "鱼塘", "池塘", "山坪塘", "堰塘", "水库", "坑塘", "坑塘水面", "养殖水面"),
    "林地": ("山林", "林", "山林地", "公益林"),
    "施工中": ("在建", "建设中", "正在施工", "实施中", "正在实施", "在施工"),
    "已完工": ("完工", "已竣工", "竣工", "已完成", "完成"),
    "已验收": ("验收合格", "已竣工验收", "已验收合格"),
    "应付款": ("应付", "应付账款"),
    "其他债权": ("预付款", "预付账款", "暂付款"),
    "其他债务": ("预收款", "预收账款", "暂收款"),
    "应收款": ("应收", "应收账款"),
    "借款": ("贷款", "银行贷款", "银行借款", "短期借款", "长期借款"),
    "耕地": ("水田", "旱地", "机动地", "田", "土", "农田"),
    "园地": ("果园", "茶园"),
    "四荒地": ("荒山", "荒地", "荒坡", "四荒", "荒滩"),
    "集体建设用地": ("建设用地", "经营性建设用地"),
    "亩": ("元/亩",),
    "人": ("元/人",),
    "户": ("元/户",),
    "月": ("元/月", "元/人·月", "个月"),
    "次": ("元/次",),
}


def suggested_words(item: DisclosureItem) -> dict[str, str]:
    """Return the category of each keyword that belongs to only one, across income and expense.

    A word such as 工资 has the category "": the summary must say whose pay it is. So has one whose
    meaning depends on the side, such as 借款.
    """
    found: dict[str, set[str]] = {}
    for kinds in item.suggested.values():
        for kind, words in kinds.items():
            for word in decisive_words(kind, words):
                found.setdefault(word, set()).add(kind)
    general = dict.fromkeys((*PAY_WORDS, *WIDE_ACCOUNTS) if found else (), "")
    return general | {
        word: kinds.pop() if len(kinds) == 1 and kinds.isdisjoint(item.natures) else ""
        for word, kinds in found.items()
    }


def spellings_for(
    schema: TableSchema, confirmed: ColumnMapping, renamed: Mapping[str, str]
) -> dict[tuple[str, str], str]:
    """Return the enum value for each column name and alternative spelling.

    ``renamed`` gives accounts by their former names. A clerk's confirmed spellings take precedence.
    """
    found: dict[tuple[str, str], str] = {}
    for column in schema.fields:
        allowed = set(column.constraints.get("enum", ()))
        for word in allowed:
            for spelling in _SPELLINGS.get(word, ()):
                # 其它 may be another word of the same list.
                if spelling not in allowed:
                    found[column.name, normalise_label(spelling)] = word
        for former, word in renamed.items():
            if word in allowed and former not in allowed:
                found[column.name, normalise_label(former)] = word
    for (name, spelling), word in confirmed.values.items():
        found[name, normalise_label(spelling)] = word
    return found

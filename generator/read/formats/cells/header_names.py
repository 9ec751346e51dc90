"""Matches the headings of a clerk's sheet to the columns of a schema.

A "side" is income or expense. The role ``lead`` marks the column that names a row, such as 摘要.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from itertools import count

from generator.core.config.catalogue.forbidden_columns import personal_heading
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.english_names import field_in_english
from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.compounds import fields_meant, keys_of
from generator.read.formats.cells.damaged_text import CELL_LIMIT
from generator.read.formats.cells.glossary import Glossary, glossary_of
from generator.read.formats.cells.normalise_label import (
    folded,
    normalise_label,
    plain_heading,
    without_brackets,
)

SERIAL = ("序号", "编号", "序", "顺序号", "NO.", "No.", "NO", "No", "行次")
# The other party, the handler and the approver of a payment.
PARTY_COLUMNS = ("对方", "经办人", "审批人")
VILLAGE = ("村", "村名", "行政村", "所属村", "村(社区)", "村社区", "村(居)", "村别", "村(社区)名称")
_FIGURE_CHARACTERS = "0123456789.-"
_IDENTIFIERS = ("citizen-id", "account", "phone")
# What a mapping calls a ledger's only amount, if the sheet shows the direction of each entry.
SINGLE_AMOUNT = "金额"
# A mapping says what this mark in a row means as if it were a heading.
DEBIT = "借"
DAY_FIRST = "day-first"
MONTH_FIRST = "month-first"
_AMOUNT = ("金额", "数额", "金额(元)", "发生额", "金额数", "发生金额", "交易金额", "款额")
# Columns for signatures and filing, which no page shows: dropped without asking the clerk.
_UNPUBLISHED_HEADING = lazy_regex(
    r"(?:经手|经办|承办|审批|审核|审查|批准|证明|验收|领款|领取|收款|付款|缴款|交款|报账|报销|记账|制单|制表|填表|复核"
    r"|稽核|出纳|会计|监督|监委会|村监会|理财小组|负责|主管|书记|主任|见证|保管|开票|登记|录入)(?:人|员|单位)?"
    r"(?:姓名|签字|签名|签章|意见|盖章|审核|审批|审签|代签)?"
    r"|(?:本人|户主|领取人)?(?:签字|签名|签章|盖章|手印|按印|指印)(?:栏|处)?|(?:签领|签收)(?:人|栏)?"
    r"|(?:发票|票据|收据|单据|原始凭证|支票|附件|合同|流水|交易|订单)(?:号码?|编号|单号|张数|份数|数)?|附单据(?:数|张数)?|附件张数"
    r"|(?:对方|总账|明细|会计|一级|二级)?科目(?:编码|名称|代码|编号)?|对方(?:户名|名称|单位|账户名)|账页|页码|页数|核对|√|借贷方?向?|借或贷|方向"
    r"|是否(?:已)?(?:公开|审核|入账|核对|到账)|(?:发放|打款|到账)(?:状态|情况|方式)|录入时间|创建时间|更新时间"
)
_PARTY = lazy_regex(
    "(?:[收领付交缴借]款|报[销账]|领取)(?:人|单位|方(?![式法向]))|对方|经[办手]|(?:审批|批准|签批)人|姓名"
)
_OTHER_PERIOD_OR_PLAN = lazy_regex("上年|去年|上期|上季|上月|往年|累计|计划|预算|应收|应付|应发|拖欠|尚欠")
_OTHER_THING = lazy_regex("[上去往][年期季月]|计划|[未欠]|均(?!.*标准)|全村|家庭|last|previous|unpaid")
# What may appear in brackets without changing what a column means; (上年) would.
_NEUTRAL = lazy_regex(
    r"(?:单位:?)?(?:人民币)?(?:[十百千万亿]{0,2}元|[亩个人户月次份件条天时分元]|公顷|平方米|平米|m2|平方公里|小时|人次|工日|公斤|吨|%)"
    r"(?:/.{1,4})?|小写|必填|选填|签字|签名|盖章|公章|户主|姓名|全称|年月日|年[./-]?月(?:[./-]?日)?|[Yy]{4}.*|可不填|非必填|可空|可选|如有|自动(?:计算|生成)|勿填|不填|公式"
)
# Values of a column 收支类型. A bank's 借贷标志 takes the bank's view, so 贷 is income.
_SIDE_MARKS = {"收": "income", "贷": "income", "支": "expense", "付": "expense", "借": "expense"}
_INCOME_WORD = lazy_regex("收入|进账|收款|来源|捐赠")
_EXPENSE_WORD = lazy_regex("支出|开支|付款|支付|花费|花销|用途|报销")
# Ledger headings, composed of a few common words: 进账金额, 滚存余额, 登记日期.
_MONTHLY = "(?:本[月期日次年季]|当[月期日])?"
_AMOUNT_SUFFIX = "(?:金额|数额|款额|数目|数|额|款)?"
_LEDGER = {
    "date": lazy_regex("(?:发生|业务|经济业务|记账|登记|入账|收支|交易|凭证|支付|报账)(?:日期|时间|日)"),
    "income": lazy_regex(f"{_MONTHLY}(?:收入|进账|入账|进款|来款|收款|收到|存入|转入){_AMOUNT_SUFFIX}"),
    "expense": lazy_regex(f"{_MONTHLY}(?:支出|出账|开支|支付|付款|付出|花费|支取|转出){_AMOUNT_SUFFIX}"),
    "balance": lazy_regex(
        f"(?:{_MONTHLY}|期末|月末|当前|账户|账面|滚存|剩余|现有|实际)(?:结余|余额|结存|余款|剩余|余){_AMOUNT_SUFFIX}"
    ),
    "voucher": lazy_regex("(?:凭证|单据|票据|凭单|记账凭证)(?:编?号码?|字号)"),
    "lead": lazy_regex(
        "(?:款项|资金|收支|开支|经费)?(?:来源|事由|项目|内容)?[及和与、/]?(?:用途|事由|事项|摘要|说明)"
    ),
}
_BILINGUAL = lazy_regex(r"([\u4e00-\u9fff]+)[\s/]*([A-Za-z]+)")
# A running number with a prefix of letters, a year or both, such as K01 or 2026-01.
_CODE = lazy_regex(r"(?=[A-Z]|[0-9]{4}-)([A-Z]{1,2}-?)?([12][0-9]{3}-)?([0-9]{2,4})")
_TOTALS = ("合计", "小计", "总计", "共计", "总额", "总数")
_DEBIT = lazy_regex("[借贷]方?(?:金额|发生额)?(?:/?元)?")
_SIGNED = ("收支金额", "收/支金额", "收支数额", "收支")
_SIDE_HEADINGS = (
    "收支类型",
    "收/支",
    "收支",
    "收支方向",
    "收支性质",
    "收入/支出",
    "收支类别",
    "类型",
    "收付",
    "收付类型",
    "借贷标志",
    "借贷标识",
    "借贷方向",
    "借贷",
    "借/贷",
    "收支标志",
)
# Matches the text of a schema's pattern such as [0-9]{3}, and captures the least number of digits.
_DIGIT_COUNT_PATTERN = lazy_regex(r"\[0-9\]\{([0-9]+)(?:,[0-9]+)?\}")


def heading_set(headings: Iterable[str]) -> frozenset[str]:
    """Return what identifies a header, whatever the order and spacing of its headings."""
    return frozenset(map(normalise_label, headings))


@dataclass(frozen=True)
class Vocabulary:
    """All spellings by which the columns of one schema are known, a clerk's own among them."""

    schema: TableSchema
    confirmed: Mapping[str, str] = field(default_factory=dict)
    of_persons: bool = False

    @cached_property
    def _names(self) -> dict[str, Field]:
        names: dict[str, Field] = {}
        for column in self.schema.fields:
            for alias in column.aliases:
                names.setdefault(folded(alias), column)
            if column.name.endswith("号"):
                names.setdefault(normalise_label(column.name[:-1] + "编号"), column)
        # A column's name takes precedence over another column's alias.
        names |= {folded(column.name): column for column in self.schema.fields}
        return names

    @cached_property
    def _any_key(self) -> re.Pattern[str]:
        """Match any field's name or alias. This prefilter rules out most cells that are tried as headings."""
        return _any_of(tuple(keys_of(column, self.schema) + column.heads for column in self.schema.fields))

    @cached_property
    def glossary(self) -> Glossary:
        """Return the schema's English words."""
        return glossary_of(self.schema.glossary)

    def in_chinese(self, heading: str) -> str:
        """Return a heading in the glossary's words, unless the schema or the clerk knows its own."""
        if folded(heading) in self._names:
            return heading
        if self.answer(heading) is not None:
            translated = self.glossary.with_unit(heading)
            return translated if self.answer(translated) == self.answer(heading) else heading
        both = _BILINGUAL.fullmatch(heading)
        if both and (self.field_called(both[2]) or self.glossary.heading(both[2]) == both[1]):
            return both[1]
        return self.glossary.heading(heading, self._names)

    @cached_property
    def _confirmed(self) -> dict[str, str]:
        translated = {self.glossary.with_unit(heading): name for heading, name in self.confirmed.items()}
        return {normalise_label(heading): name for heading, name in {**translated, **self.confirmed}.items()}

    @cached_property
    def serial_field(self) -> Field | None:
        """Return the column of serial numbers, which is the whole primary key and has only digits."""
        for column in self.schema.fields:
            is_key = self.schema.primary_key == (column.name,)
            if is_key and _DIGIT_COUNT_PATTERN.fullmatch(str(column.constraints.get("pattern", ""))):
                return column
        return None

    def field_of(self, upper: str, lower: str) -> Field | None:
        """Return the column that a heading of two rows (``upper`` may be "") means, or None."""
        named_field = self.field_called(upper + lower)
        if named_field is not None or not upper:
            return named_field
        # 上年 over 金额 is another amount than the one that is asked for.
        if lower and not _OTHER_PERIOD_OR_PLAN.search(normalise_label(upper)):
            named_field = self.field_called(lower)
            if named_field is not None:
                return named_field
        if normalise_label(lower) in _AMOUNT:
            return self.field_called(upper)
        named_field = self.field_called(upper) if without_brackets(lower)[0] in _TOTALS else None
        return named_field if named_field is not None and named_field.is_numeric else None

    def days_of(self, label: str) -> list[Field]:
        """Return the columns of dates that a heading names together: 承包期限 is of 开始日 and 到期日."""
        words = without_brackets(label)[0]
        days = [column for column in self.schema.fields if column.type == "date" and words in column.aliases]
        return days if len(days) > 1 and words not in self._confirmed else []

    def answer(self, heading: str) -> str | None:
        """Return the column that the clerk chose for a heading; "" to drop it, None without an answer."""
        return self._confirmed.get(normalise_label(heading))

    def is_left_out(self, upper: str, lower: str) -> bool:
        """Return whether the clerk chose to drop the column with this heading."""
        return any(
            self._confirmed.get(normalise_label(label)) == "" for label in (upper + lower, lower or upper)
        )

    def is_confirmed(self, upper: str, lower: str) -> bool:
        """Return whether the clerk has confirmed what the column with this heading is."""
        return any(normalise_label(label) in self._confirmed for label in (upper + lower, lower))

    def side_in_brackets(self, label: str) -> Field | None:
        """Return the side that a heading names beside an ambiguous 借 or 贷: 借方金额（支出）."""
        words, notes = without_brackets(label)
        parts = [part for text in (words, *notes) for part in text.split("/") if not _NEUTRAL.fullmatch(part)]
        rest = [part for part in parts if not _DEBIT.fullmatch(part)]
        if not self.sides or len(parts) != 2 or len(rest) != 1:
            return None
        named_field = self._names.get(rest[0]) or self._ledger_field(rest[0])
        return named_field if named_field in self.sides.values() else None

    def personal_kind(self, upper: str, lower: str) -> str:
        """Return the kind of personal data in a column so headed, or ""."""
        for label in (upper + lower, lower or upper):
            kind = personal_heading(normalise_label(label), of_persons=True)
            if kind and (self.of_persons or kind in _IDENTIFIERS):
                return kind
            # An address counts as a home address unless the schema has the column, as for a meeting room.
            if kind == "address" and self._names.get(normalise_label(label)) is None:
                return kind
        return ""

    def is_unshown(self, upper: str, lower: str) -> bool:
        """Return whether this heading is of a signature or filing column, which no page shows."""
        return any(map(is_unshown_heading, filter(None, (upper + lower, lower))))

    @cached_property
    def sides(self) -> Mapping[str, Field]:
        """Return the columns of income and expense, where a schema has both."""
        names = {side: self.schema.name_of(side) for side in ("income", "expense")}
        if None in names.values():
            return {}
        return {side: self.schema.field_named(str(name)) for side, name in names.items()}

    def is_amount(self, label: str) -> bool:
        """Return whether a heading says 金额 while the schema separates income and expense."""
        if self.confirmed and self.answer(label) == SINGLE_AMOUNT:
            return bool(self.sides)
        return bool(self.sides) and without_brackets(self.in_chinese(label))[0] in _AMOUNT

    def is_signed_amount(self, label: str) -> bool:
        """Return whether a heading says 收支金额: income and expense, told apart by their signs."""
        return bool(self.sides) and without_brackets(label)[0] in _SIGNED

    def states_side(self, label: str) -> bool:
        """Return whether the cells below a heading say 收入 or 支出 of their rows."""
        return bool(self.sides) and without_brackets(label)[0] in _SIDE_HEADINGS

    def field_called(self, label: str) -> Field | None:
        """Return the column that a heading of one row means, or None."""
        return self._cached_find(label) if self.may_name_field(label) else None

    def may_name_field(self, text: str) -> bool:
        """Return False for an empty cell, a date or an amount, as most of the cells that are tried are."""
        if not text:
            return False
        return bool(text.strip(_FIGURE_CHARACTERS)) or not text[0].isdigit() or self._has_numeric_names

    @cached_property
    def _cached_find(self) -> Callable[[str], Field | None]:
        # Bounded, because one vocabulary sees the cells of every village that its process builds.
        return lru_cache(maxsize=1024)(self._find)

    def _find(self, label: str) -> Field | None:
        whole = normalise_label(label) if len(label) <= CELL_LIMIT else ""
        if not self.may_name_field(whole):
            return None
        if whole in self._confirmed:
            name = self._confirmed[whole]
            return next((column for column in self.schema.fields if column.name == name), None)
        return self._field_spelt(label) or field_in_english(whole, self.schema)

    @cached_property
    def _has_numeric_names(self) -> bool:
        """Return whether a number, such as a year, could be a column's heading."""
        return any(name[:1].isdigit() for name in (*self._names, *self._confirmed))

    def _field_spelt(self, label: str) -> Field | None:
        """Return the column that a heading means by the schema's names, aliases and glossary, or None."""
        if "借" in label or "贷" in label:
            side = self.side_in_brackets(label)
            if side:
                return side
        whole = folded(plain_heading(self.in_chinese(label)))
        stripped, notes = without_brackets(whole)
        known_field = self._names.get(stripped)
        if notes and (self.names_party(label) or not self._can_ignore(notes, known_field)):
            stripped = whole
        named_field = self._names.get(whole) or self._names.get(stripped) or self._ledger_field(stripped)
        if named_field is None and stripped.upper() in SERIAL:
            return self.serial_field
        if named_field or not self._any_key.search(stripped + whole):
            return named_field
        for words in (stripped, whole):
            if len(meant := fields_meant(words, self.schema)) == 1:
                return meant[0]
        headed = next((column for column in self.schema.fields if stripped.endswith(column.heads)), None)
        if headed is None or personal_heading(whole, of_persons=True) or _OTHER_THING.search(whole):
            return None
        return headed

    def _can_ignore(self, notes: Iterable[str], column: Field | None) -> bool:
        """Return whether each note in a heading's brackets is neutral, or names ``column`` again."""
        for note in notes:
            # In 收入（借方）, the note is another name of the same column.
            is_alias = column is not None and self._names.get(note) is column
            if not is_alias and not _NEUTRAL.fullmatch(note):
                return False
        return True

    def _ledger_field(self, words: str) -> Field | None:
        """Return the column of a ledger that a heading made of usual words means, or None."""
        if not self.sides:
            return None
        role = next((role for role, pattern in _LEDGER.items() if pattern.fullmatch(words)), "")
        name = self.schema.name_of(role) if role else None
        return self.schema.field_named(name) if name else None

    def names_party(self, label: str) -> bool:
        """Return whether a ledger's heading speaks of persons too, so that no guess may publish it."""
        return bool(self.sides and _PARTY.search(normalise_label(label)))

    def likely(self, label: str, free: Collection[str]) -> Field | None:
        """Return the unmatched (``free``) column whose name is in a longer heading: 资源名称 is 名称."""
        if _OTHER_PERIOD_OR_PLAN.search(normalise_label(label)) or self.names_party(label):
            return None
        words = without_brackets(label)[0]
        # 月租金 (monthly rent) must not match 年租金 (annual rent), but 本年租金 (this year's rent) may.
        spans = {word for word in "年季月日" if word in words.removeprefix("本年").removeprefix("本季")}
        matches = [
            (len(name), column)
            for name, column in self._names.items()
            if column.name in free
            and len(name) > 1
            and name in words
            and not name.isascii()
            and spans <= set(column.name)
        ]
        longest = max((length for length, _column in matches), default=0)
        best_matches = {column.name: column for length, column in matches if length == longest}
        return next(iter(best_matches.values())) if len(best_matches) == 1 else None


@lru_cache(maxsize=256)
def _any_of(groups: tuple[tuple[str, ...], ...]) -> re.Pattern[str]:
    """Return a pattern for all keys of ``groups``. Many vocabularies are made for one schema."""
    return re.compile("|".join(re.escape(folded(key)) for keys in groups for key in keys))


def is_unshown_heading(label: str) -> bool:
    """Return whether a label is that of a signature or a filing mark, which no page shows."""
    return _UNPUBLISHED_HEADING.fullmatch(without_brackets(label)[0]) is not None


def side_in(text: str) -> str:
    """Return "income" or "expense" when a text mentions exactly one of them, else ""."""
    words = normalise_label(text)
    if _EXPENSE_WORD.search(words):
        return "" if _INCOME_WORD.search(words) else "expense"
    return "income" if _INCOME_WORD.search(words) else ""


def side_marked(text: str) -> str:
    """Return "income" or "expense" for a cell such as 收入, 付 or 贷, else ""."""
    words = normalise_label(text)
    return side_in(words) or _SIDE_MARKS.get(words.removesuffix("方"), "")


def is_serial(column: Field) -> bool:
    """Return whether a column holds running numbers of its table, be they 001 or K01."""
    is_code = _CODE.fullmatch(column.example) and column.constraints.get("unique")
    return bool(digits_asked(column) or is_code)


def serial_text(column: Field, number: int, year: int) -> str:
    """Return the running number ``number`` of ``year`` as a column writes it: 001, K01, 2026-01."""
    return next(serial_texts(column, number, year))


def serial_texts(column: Field, first: int, year: int) -> Iterator[str]:
    """Return the ``serial_text`` of every number from ``first`` on."""
    code = _CODE.fullmatch(column.example)
    digits = digits_asked(column)
    prefix = ""
    if code and not digits:
        prefix = f"{code[1] or ''}{f'{year}-' if code[2] else ''}"
        digits = len(code[3])
    return (prefix + str(number).zfill(digits) for number in count(first))


def digits_asked(column: Field) -> int:
    """Return how many digits a column of running numbers asks for at least, 0 for any other column."""
    match = _DIGIT_COUNT_PATTERN.fullmatch(str(column.constraints.get("pattern", "")))
    return int(match[1]) if match else 0

"""The columns of a bank's statement, under the headings that banks give them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from itertools import product

from generator.core.language.languages import ENGLISH
from generator.core.values.item import Field, TableSchema
from generator.core.values.names import names_in
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import folded, without_brackets

# The key of a statement's headings in a file of mappings.
STATEMENT = "bank_statement"
_SUM = "|金额|发生额|发生金额|发生数|额"
_NAME = (
    "|账号|账号与|账号及|账号和|账号/ 户名|名称|账户名|账户名称|单位|单位名称|信息|姓名|全称 "
    "|与账号|和账号|/账号"
)
_PARTY = "对方|对手|对手方|交易对方|交易对手|交易对手方|收付人|收付方|收/付方|收/付人"
_OTHER = f"{_PARTY}|收付款人|收付款方|收/付款人|收/付款方"
_FLAG = "借贷|借/贷|收支|收/支|收付|收/付|收入/支出 |标志|标识|标记|方向|类型|状态"
# Name, role and headings. A heading takes one of the choices between bars from each group, in this order.
# Spaces separate the groups, and an empty choice makes a group optional: "|交易 金额" is 金额 or 交易金额.
# If a statement has two columns with one role, the one that is listed first here is used.
_COLUMNS = (
    ("记账日期", "date", "记账|入账|账务|会计 日|日期"),
    ("日期", "date", "|交易|发生|业务 日|日期 |时间|/时间|及时间|和时间"),
    ("时间", "date", "|交易|记账|入账 时间"),
    ("收入", "income", f"收入|存入|转入|汇入|进账|入账|收方|收款|收|贷|贷方 {_SUM}"),
    ("支出", "expense", f"支出|支取|取出|转出|汇出|出账|付方|付款|付出|支|付|借|借方 {_SUM}"),
    ("金额", "amount", "|交易|发生|记账|收支|收/支|收入/支出|存入/支取|存入/支出 金额|额"),
    ("收支标志", "side", _FLAG, "|交易|资金 方向"),
    ("余额", "balance", "|账户|账面|本次|当前|交易|交易后|联机 余额"),
    ("可用余额", "balance"),
    ("对方", "party", _OTHER, f"{_OTHER}|往来 {_NAME}"),
    ("收款人", "payee", "收款方", f"收款人|收款方|收款|收方 {_NAME}"),
    ("付款人", "payer", "付款方|汇款人|汇款方", f"付款人|付款方|汇款人|汇款方|付款|付方 {_NAME}"),
    ("摘要", "text", "|交易|业务 摘要|类型|名称|种类 |说明|描述"),
    ("用途", "purpose", "|交易|客户|转账 用途|附言|备注|说明"),
    ("序号", "serial"),
    ("币种", "currency", "|交易 币种|币别|货币"),
    ("本方账号", "own", "|本方|交易|查询|企业 账号|帐号|卡号|账号/卡号"),
    ("本方户名", "holder", "|本方|账户|客户 户名", "|本方 账户|客户|账号 名称"),
)
COLUMN_NAMES = tuple(column[0] for column in _COLUMNS)
# The headings of an English statement, in the same notation. A bank debits the money that goes out.
_ENGLISH_HEADINGS = {
    "记账日期": ("booking|posting|posted|post date",),
    "日期": ("|transaction date",),
    "收入": ("credit|deposit |s|amount", "money|paid|amount in", "income|receipts"),
    "支出": ("debit|withdrawal |s|amount", "money|paid|amount out", "expense|payments"),
    "金额": ("|transaction amount",),
    "收支标志": ("dr/cr|cr/dr|debit/credit|credit/debit|debitorcredit",),
    "余额": ("|running|account|closing balance",),
    "可用余额": ("available balance",),
    "对方": ("counterparty|otherparty |name",),
    "收款人": ("payee|beneficiary |name",),
    "付款人": ("payer |name",),
    "摘要": ("|transaction description|details|narrative|particulars",),
    "用途": ("purpose|memo|remarks",),
    "币种": ("currency",),
}
_YUAN = ("yuan", "cny", "rmb", "¥")


class StatementVocabulary(Vocabulary):
    """A vocabulary that also recognises a heading with a translation, a unit or a side added to it."""

    def field_called(self, label: str) -> Field | None:
        """Return the column that a heading of one row means, or None."""
        if self.is_confirmed("", label):
            return super().field_called(label)
        if in_english := _english_columns().get(_english_words(label)):
            return in_english
        words, notes = without_brackets(re.sub("[A-Za-z]|/元", "", label))
        whole = super().field_called(words)
        if whole is not None and whole.role != "amount":
            return whole
        # 记账金额(收入) and 贷方/收入金额 name one side, 发生额(收入/支出) none.
        parts = map(super().field_called, notes if whole else words.split("/"))
        named = {part.name: part for part in parts if part and part.role != "amount"}
        side = named.popitem()[1] if len(named) == 1 else None
        return side if side in self.sides.values() else whole


def statement_vocabulary(confirmed: Mapping[str, str]) -> Vocabulary:
    """Return the banks' headings together with those that somebody ``confirmed``."""
    return StatementVocabulary(_schema(), confirmed)


def column_named(name: str) -> str:
    """Return the column that a mapping calls ``name`` in either language, or else ``name`` itself."""
    names = names_in(ENGLISH)
    return next((column for column in COLUMN_NAMES if folded(names.column(column)) == folded(name)), name)


def _english_words(label: str) -> str:
    """Return a heading as it is looked up; "" if its brackets have a note that may change its meaning."""
    words, notes = without_brackets(folded(label))
    return words if all(note in _YUAN for note in notes) else ""


@cache
def _english_columns() -> Mapping[str, Field]:
    columns: dict[str, Field] = {}
    for name, headings in _ENGLISH_HEADINGS.items():
        for groups in headings:
            columns |= dict.fromkeys(map(folded, _spelt(groups)), _schema().field_named(name))
    return columns


def _spelt(groups: str) -> list[str]:
    return ["".join(words) for words in product(*(group.split("|") for group in groups.split()))]


@cache
def _schema() -> TableSchema:
    fields = []
    for name, role, *headings in _COLUMNS:
        aliases = tuple(alias for groups in headings for alias in _spelt(groups))
        fields.append(Field(name, "string", {}, role, aliases=aliases))
    return TableSchema(tuple(fields))

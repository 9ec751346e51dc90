"""Recognises column headings for personal data, which no schema may have."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import TYPE_CHECKING

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import SetupError

# The scan of a commit's message needs these headings, but no schema.
if TYPE_CHECKING:
    from generator.core.values.item import DisclosureItem, Field

# How a list may show names during its display period, and after it.
NAMES_DURING = ("full", "mask")
NAMES_AFTER = ("totals", "mask")
# Headings for private individuals: name, head of household, applicant, recipient, patient and so on.
_PERSON_HEADING = lazy_regex(
    "姓名|户主|申请人|享受人|受益人|领取人|领款人|当事人|监护人|患者|病人|家长|学生|儿童|老人|残疾人|"
    "被救助|被帮扶|"
    "(?:补助|救助|保障|帮扶|慰问|补贴|发放|资助)(?:对象|人)$|^村民$|^居民$|^名字$"
)
# Further headings that make a schema's author choose ``private``. They are too broad for the privacy scan.
_POSSIBLE_PERSON = lazy_regex(
    r"(?:人|人员|成员|名字|户名|农户)$|\b(?:(?:full|first|last|sur|user)?name|person|people|household(?:er)?|"
    r"recipient|beneficiar(?:y|ie)|applicant|resident|villager|farmer|owner|tenant|member|payee|payer|"
    r"patient|student|child|guardian)s?\b",
    re.IGNORECASE,
)
_WORD_BREAK = lazy_regex("[_0-9]|(?<=[a-z])(?=[A-Z])")
# Headings of counts, amounts and numbers, such as 学生人数 (number of students), which hold no names.
_NUMBER_HEADING = lazy_regex("人数|数量|金额|电话|号|证|数$")
# Headings of identifiers: no table may have them; the importer drops them and checks refuse them.
_IDENTIFIERS: tuple[tuple[str, re.Pattern[str]], ...] = (
    ("citizen-id", lazy_regex(r"身份证|证件号|公民身份|残疾证号|户口号|户口簿号|居住证号|护照号")),
    (
        "account",
        lazy_regex(
            r"银行卡|银行账[户号]|银行帐[户号]|开户行|一卡通|存折|社保卡|卡号|^[个本]?人?[账帐]号$|收款[账帐]号"
        ),
    ),
    ("phone", lazy_regex(r"手机|联系电话|联系方式|^电话(?:号码)?$|家庭电话|本人电话|微信号|QQ号")),
)
# Further headings that lists of persons must not have (PIPL Art 28: sensitive; Art 6: least impact).
_SENSITIVE: tuple[tuple[str, re.Pattern[str]], ...] = (
    ("address", lazy_regex(r"住址|家庭地址|详细地址|门牌")),
    ("birth-date", lazy_regex(r"出生|生日|年龄")),
    ("health", lazy_regex(r"病|残疾|伤残|健康|诊断|怀孕|孕")),
    ("reason", lazy_regex(r"致贫|致困|原因|困难情况|家庭情况|收入情况|财产情况")),
)
# A heading's last word says what the column holds: 银行余额 (bank balance) holds money, not bank accounts.
_MONEY_HEADING = lazy_regex(
    "(?:额|收入|支出|结余|结存|存款|存入|支取|[借贷收付]方|[进出]账|利息|合计|小计|[(（]万?元"
    "|^转入|^收款|(?:银行|现金)[收付]款?|balance|amount)[)）]?$",
    re.IGNORECASE,
)
# A heading such as 账号及金额 (account number and amount) announces more than money.
_MORE_THAN_MONEY = lazy_regex("[号及和与、/]")


def is_money_heading(heading: str) -> bool:
    """Return whether a heading says that its column holds amounts of money and nothing else."""
    words = "".join(heading.split())
    return bool(_MONEY_HEADING.search(words)) and not _MORE_THAN_MONEY.search(words)


@lru_cache(maxsize=1_024)
def personal_heading(heading: str, *, of_persons: bool) -> str:
    """Return the kind of personal data that a column with this heading holds, or "".

    With ``of_persons``, headings that would reveal why a person is listed count too.
    """
    if not of_persons and is_money_heading(heading):
        return ""
    heading = re.sub(r"[\s　（(].*$", "", heading.strip()) or heading
    for kind, pattern in (*_IDENTIFIERS, *(_SENSITIVE if of_persons else ())):
        if pattern.search(heading):
            return kind
    return ""


def refuse_personal_columns(item: DisclosureItem) -> None:
    """Raise SetupError when a schema has a column that must not exist; aliases count too."""
    for field in item.all_fields:
        for heading in (field.name, *field.aliases):
            if personal_heading(heading, of_persons=item.is_private):
                problem = _(
                    "The column “{column}” is not allowed: "
                    "public tables do not hold this kind of personal information"
                ).format(column=heading)
                raise SetupError(problem, file=item.source, key=f"fields.{field.name}")


def may_name_persons(field: Field) -> bool:
    """Return whether the role, the masking or a heading of a column suggests names of persons."""
    if field.role == "person" or field.privacy in ("surname", "hidden"):
        return True
    if field.type != "string":
        return False
    headings = (field.name, field.descriptor.get("title", ""), *field.aliases)
    return any(
        is_person_heading(heading) or _POSSIBLE_PERSON.search(_WORD_BREAK.sub(" ", heading))
        for heading in headings
    )


def is_word_for_persons(word: str) -> bool:
    """Return whether a heading without its spaces may mean persons: "fullname" does, but not "itemname"."""
    return _POSSIBLE_PERSON.search(word) is not None


@lru_cache(maxsize=4096)
def is_person_heading(heading: str) -> bool:
    """Return whether a column lists persons who are not officials."""
    return bool(_PERSON_HEADING.search(heading)) and not _NUMBER_HEADING.search(heading)

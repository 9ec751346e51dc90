"""Recognises tables that have the columns of a ledger or payment list but record no payments."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem, TableSchema
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.columns.state_words import PROPOSED
from generator.read.grids.schema_roles import reports_accounts

# In the name of a sheet, file or folder that no longer counts.
VOID = "作废"
_SUBJECTS = (
    "(?:管理|财务|销售)费用|(?:经营|其他|公益)支出|(?:经营|补助|其他|上交)收入|投资收益|[长短]期(?:投资|借款)"
    "|固定资产|无形资产|生物资产|累计折旧|在建工程|库存物资|公积公益金|资本|本年收益|收益分配|生产成本"
)
_OTHER = lazy_regex(
    "(?:应[收付]{1,2}(?:[账帐]?款项?|工资|福利费|劳务费)?|内部往来|往来款?|债权债务)"
    "(?:明细|分类|[台总][账帐]|[账帐])[账帐表]?"
    f"|(?:{_SUBJECTS})(?:[-—(].{{1,12}}?)?(?:明细|分类|明细分类|总)[账帐]"
    r"|(?:收支|收入|支出|开支|财务|资金|用款)(?:预算|计划|概算|预计)(?!执行|生育|[内外])"
    r"|\((?:预算|计划|预计)\)|(?:预算|计划|预计)(?:收支|收入|支出)(?:明细|表)|预算(?:明细|方案|草案|表)"
)
_SUBJECT_NAMED = lazy_regex(rf"(?<!对方)科目(?:名称)?:?[0-9.]*({_SUBJECTS}|应[收付]|内部往来)")
_NOT_PAID = lazy_regex(
    "取消|停[发保]|退[出保回]|清退|核减|追[回缴]|不符合|不予|未(?:通过|发|领)|欠发|发放失败"
    "|收缴|缴[费款纳](?:明细|名单|情况|登记|表)"
)
_ORGANISATION = lazy_regex(
    "[村区][^0-9]{0,10}?(协会|理事会|基金会?|互助[会社]|专业合作社|公司|工会|妇联|[小中]学|幼儿园|卫生[室站]|食堂|[养敬]老院"
    "|[林茶]场|[水电]厂|祠堂|寺|庙|党费)"
    # Places are named after temples and farms too, as in 高新区大庙村.
    "(?!.{0,2}(?:[村镇乡组]|社区|街道))"
)
# Those that no village is named after, so that they count without a village's name before them.
_ORGANISATION_ALONE = lazy_regex(
    "(协会|理事会|基金会|互助[会社]|专业合作社|工会|妇联|幼儿园|卫生[室站]|食堂|[养敬]老院|党费)"
)
_BUDGET = lazy_regex("^(?:[0-9]{4}年度?)?(预算)(?!执行|[内外])")
_OF_MONEY = lazy_regex("日记[账帐]|(?:现金|银行|存款)(?:收支|明细|流水|[账帐](?![号户]))")
_OF_PAYMENTS = lazy_regex("收支|流水|财务公[开示]|(?:收入|支出)明细")


def other_list(item: DisclosureItem, titles: Sequence[str], names: Sequence[str] = ()) -> str:
    """Return the word by which a list's title or ``names`` say that those on it are not paid, or ""."""
    if item.schema.name_of("person") is None or item.schema.name_of("amount") is None:
        return ""
    # A note above the table may well say who has left the list.
    labels = map(normalise_label, (*titles[:1], *names))
    found = (_NOT_PAID.search(label) or PROPOSED.search(label) for label in labels)
    return next((match[0] for match in found if match), "")


def other_ledger(
    schema: TableSchema,
    place: Place,
    titles: Sequence[str],
    names: Sequence[str],
    signers: Sequence[str] = (),
) -> Finding | None:
    """Return an error if a ledger or a statement is really a budget, another book or another body's.

    ``names`` are those of its sheet, file and folders. ``signers`` are the owners that its notes name.
    """
    if not reports_accounts(schema):
        return None
    if book := _other_book(titles, names):
        return Finding.of("sheet-other-book", place, book=book)
    for text in (*titles[:1], *names, *signers):
        if body := other_body(text):
            return Finding.of("sheet-other-body", place, body=body)
    return None


def other_body(text: str) -> str:
    """Return the kind of organisation other than the village that ``text`` names, or ""."""
    label = normalise_label(text)
    match = _ORGANISATION.search(label) or _ORGANISATION_ALONE.search(label)
    return match[1] if match else ""


def _other_book(titles: Sequence[str], names: Sequence[str]) -> str:
    """Return the words by which a table calls itself something other than a cash book, or "".

    The ``names`` of sheet and file count only where the titles name no book, or they say 预算.
    """
    for text in (*titles[:1], *names):
        if budget := _BUDGET.search(normalise_label(text)):
            return budget[1]
    for texts in (titles, *([name] for name in names)):
        labels = [normalise_label(text) for text in texts]
        if subject := _SUBJECT_NAMED.search("".join(labels)):
            return subject[1]
        for label in labels:
            if _OF_MONEY.search(label):
                return ""
            if book := _OTHER.search(label):
                return book[0]
            if _OF_PAYMENTS.search(label):
                return ""
    return ""

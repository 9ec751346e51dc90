"""Maps unknown headings by a field's name in them or by their cells, unless a wrong amount could result.

``draft`` is the column mapping in progress. A heading's extra words are those besides the field's name.
"""

from __future__ import annotations

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import Field
from generator.core.values.names import names_in, readers_language
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.cells.units import split_scale
from generator.read.formats.money.currencies import split_at_currencies
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import (
    DEDUCTED,
    OTHER_TIME,
    OWN_COST,
    counts_things,
    is_money_column,
)
from generator.read.grids.columns.payment_units import is_monthly_sum
from generator.read.grids.heading.header_rows import HeadingLabel

# What may appear beside a field's name without making it another figure.
_FILLER_WORDS = lazy_regex(
    "(?:已|共|总|[合小共]计|金额|[数额款值价的]|工程|项目|资产|资源|合同|本[年季期次]度?|实际|面积|补[贴助]|资金|[年期]末|账面)*"
)
# Words that make a figure a remainder, a part or a rate, such as 未 (not yet) or 每 (per).
_PARTIAL_OR_RATE = lazy_regex("未|余|剩|差|单|每|元/|均|其中|自筹|自付|销售|上限|最[高低]|标准")
_NUMERIC_WORDS = lazy_regex("[合小总共]计|[数额款费]$|面积|人口")
# Words for money that a person is paid, such as 补 (subsidy) or 救助 (relief).
_BENEFIT = lazy_regex(
    "[补贴]|[合小]计|[救资]助|奖|发|保障|低保|供养|[领兑拨赔]|分[红配]|工资|抚恤|慰问|享受|[打付]款|到[账帐户]|实"
    "|(?i:(?<!un)paid|subsidy|grant|allowance|received)"
)
_COUNT = lazy_regex("面积|人口|[亩数量]")
_MAX_GROUP_NUMBER = 99


def take_guesses(draft: BlockDraft) -> None:
    """Map and report each heading that contains the name of one unmapped field."""
    vocabulary = draft.vocabulary
    unmapped = {column.name for column in vocabulary.schema.fields}
    unmapped -= {mapped.field.name for mapped in draft.columns}
    likely = {}
    for label in draft.unplaced:
        if vocabulary.is_unshown(label.upper, label.lower):
            continue
        field = _likely(draft, label, unmapped)
        if field and _fits(draft, label, field):
            likely[label] = field
    # The amount comes first, since quantities are checked against it.
    for label, column in sorted(likely.items(), key=lambda pair: pair[1].role != "amount"):
        is_sole = sum(other is column for other in likely.values()) == 1
        is_unpaid = column.role == "amount" and draft.is_of_payments and not _is_paid_out(label, column)
        if column.role == "quantity" and draft.is_of_payments and draft.in_role("amount"):
            # With a rate, the item's product checks the quantity. Without one, no amount depends on it.
            should_map = is_sole and (
                bool(draft.in_role("standard")) or _is_unambiguous(draft, label, column)
            )
        elif column.is_numeric and (is_unpaid or (is_sole and not _is_unambiguous(draft, label, column))):
            draft.ask_for_field(label)
            continue
        else:
            should_map = is_sole
        if should_map:
            take_likely(draft, label, column)


def take_likely(draft: BlockDraft, label: HeadingLabel, column: Field) -> None:
    """Map a column to a field that its heading does not name exactly, and note that for the summary."""
    draft.take(label, column)
    name = names_in(readers_language()).column(column.name)
    message = _("“{heading}” was read as “{column}”").format(heading=draft.heading(label), column=name)
    hint = _("If that is wrong, change the heading")
    note = Finding("sheet-column-filled", Place(draft.reporter.file), message, hint, Severity.WARNING)
    draft.plan.findings.append(CellFinding(note, draft.reporter.sheet))


def take_monthly_sum(draft: BlockDraft) -> None:
    """Map a list's one monthly benefit as its rate, if no column is the rate or the amount."""
    name = draft.vocabulary.schema.name_of("standard")
    if not name or not draft.is_of_payments or draft.in_role("standard") or draft.in_role("amount"):
        return
    numeric = [label for label in draft.unplaced if draft.cells.figures(label)]
    monthly = [label for label in numeric if is_monthly_sum(label) and _BENEFIT.search(label.text)]
    if len(monthly) != 1 or any(words.search(monthly[0].text) for words in (OTHER_TIME, OWN_COST, DEDUCTED)):
        return
    take_likely(draft, monthly[0], draft.vocabulary.schema.field_named(name))


def _likely(draft: BlockDraft, label: HeadingLabel, unmapped: set[str]) -> Field | None:
    """Return the field whose name a heading contains, or a list's amount if the heading names a benefit."""
    vocabulary = draft.vocabulary
    amount = str(draft.vocabulary.schema.name_of("amount"))
    is_quarterly = draft.is_of_payments and draft.span_word == "季"
    words = label.text.removeprefix("本季度").removeprefix("季度") if is_quarterly else label.text
    field = vocabulary.likely(words, unmapped)
    if field or not draft.is_of_payments or counts_things(label) or not _BENEFIT.search(words):
        return field
    # A figure that is equal for everybody, beside a count, may be the rate. Beside a column about another
    # time, it may include earlier payments.
    is_flat = len(set(draft.cells.figures(label).values())) == 1
    for other in draft.labels:
        if OTHER_TIME.search(other.text) or (is_flat and _COUNT.search(other.text)):
            return None
    return vocabulary.likely(words + amount, unmapped)


def _fits(draft: BlockDraft, label: HeadingLabel, column: Field) -> bool:
    """Return whether a column's cells can be those of a field: 所在组合计 holds no groups."""
    figures = draft.cells.figures(label)
    if column.is_numeric:
        return bool(figures) and not _is_other_figure(label, column)
    if not _has_allowed_word(draft, label, column):
        return False
    if column.role == "group":
        for figure in figures.values():
            if figure % 1 or figure > _MAX_GROUP_NUMBER:
                return False
    return not (figures and _NUMERIC_WORDS.search(_extra_words(label, column)))


def _has_allowed_word(draft: BlockDraft, label: HeadingLabel, column: Field) -> bool:
    """Return whether any cell holds a word that a field allows; a ledger's category may be any word."""
    allowed = column.constraints.get("enum")
    if not allowed or (column.role == "category" and draft.vocabulary.sides):
        return True
    spellings = (text for name, text in draft.answers.spellings if name == column.name)
    words = (*map(normalise_label, allowed), *spellings)
    return any(word in text for text in draft.cells.texts(label).values() for word in words)


def _extra_words(label: HeadingLabel, column: Field) -> str:
    """Return the words of a heading without the longest name of the field in them."""
    words = without_brackets(label.text)[0]
    names = [
        name for spelling in (column.name, *column.aliases) if (name := normalise_label(spelling)) in words
    ]
    return words.replace(max(names, key=len, default=""), "", 1)


def _is_other_figure(label: HeadingLabel, column: Field) -> bool:
    """Return whether the extra words name a deduction, a remainder or a rate: 扣除面积, 人均金额."""
    extra = _extra_words(label, column)
    if "本" in extra and "累计" in "".join((column.name, *column.aliases)):
        return True  # 本年折旧 is one year's part of 累计折旧
    return bool(DEDUCTED.search(extra) or (column.role != "standard" and _PARTIAL_OR_RATE.search(extra)))


def _is_paid_out(label: HeadingLabel, column: Field) -> bool:
    """Return whether a heading's extra words call an amount a benefit: 救助金额 is one, 购机金额 is not."""
    return bool(
        _FILLER_WORDS.fullmatch(_extra_words(label, column).strip("/万千元")) or _BENEFIT.search(label.text)
    )


def _is_unambiguous(draft: BlockDraft, label: HeadingLabel, column: Field) -> bool:
    """Return whether the extra words are filler, or this is the only candidate for a needed field."""
    # The glossary has translated the English units that it knows.
    has_unread_note = any(note.lower() != note.upper() for note in without_brackets(label.text)[1])
    has_unread_scale = split_scale(label.lower, or_sum=True) != split_scale(label.lower)
    is_foreign = any(split_at_currencies(label.written))
    if column.unit == "元" and (has_unread_note or has_unread_scale or is_foreign):
        return False
    if _FILLER_WORDS.fullmatch(_extra_words(label, column)) or column.role == "standard":
        return True
    cells = draft.cells
    others = [other for other in draft.unplaced if other != label and cells.figures(other)]
    others = [other for other in others if not (draft.is_of_payments and OWN_COST.search(other.text))]
    if column.unit == "元" or column.is_foreign_money:
        others = [other for other in others if is_money_column(other, cells, cells.figures(label))]
    is_needed = column.is_required or column.role in ("income", "expense", "balance", "amount")
    return is_needed and not others

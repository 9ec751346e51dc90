"""Maps unknown headings by a field's name in them or by their cells, unless a wrong amount could result.

``draft`` is the column mapping in progress. A heading's extra words are those besides the field's name.
"""

from __future__ import annotations

from itertools import permutations

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.core.values.surnames import SURNAMES
from generator.importer.recognise.columns.column_sums import (
    is_in_ratio,
    product_of,
    sums_of,
)
from generator.privacy.detectors.person_names import is_person
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.cells.units import split_scale
from generator.read.formats.money.currencies import split_at_currencies
from generator.read.grids.columns.column_contents import is_product
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import (
    DEDUCTED,
    OTHER_TIME,
    OWN_COST,
    counts_things,
    is_money_column,
    names_money,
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
# A short Chinese name, or a masked one such as 张某, that does not end like a place.
_NAME = lazy_regex(rf"(?:[{SURNAMES}]\D{{1,2}}|\D+[某*·]\D*)(?<![组队村屯寨庄])")
_PERSON = lazy_regex("(?:[人户主者农民员方手]|[姓户]名|名字|主体|对象|(?i:name|[^b]er|ee|ant))$")
# The headings of who collected the money, and of somebody who acts for the recipient.
_PAYEE = ("收款", "领款")
_PROXY = ("代", "监护", "联系")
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
        if column.is_numeric and not is_unpaid and _fits_arithmetic(draft, label, column):
            should_map = not draft.labels_of(column.name)
        elif column.role == "quantity" and draft.is_of_payments and draft.in_role("amount"):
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
            draft.take(label, column)


def take_product(draft: BlockDraft) -> None:
    """Map a list's unknown headings, if in just one way quantity times rate is the amount of every row."""
    known = {role: draft.in_role(role) for role in ("quantity", "standard", "amount")}
    missing = [role for role, label in known.items() if label is None]
    cells = draft.cells
    free = [label for label in draft.unplaced if cells.figures(label)]
    free = [
        label
        for label in free
        if not any(words.search(label.text) for words in (OTHER_TIME, OWN_COST, DEDUCTED))
    ]
    if not draft.is_of_payments or not product_of(draft):
        return
    schema = draft.vocabulary.schema
    ways = []
    for chosen in permutations(free, len(missing)):
        way = dict(zip(missing, chosen, strict=True))
        quantity, rate, amount = (label or way[role] for role, label in known.items())
        counts, rates, amounts = map(cells.figures, (quantity, rate, amount))
        # A product does not show which factor is the rate, or whether it is a purchase or a payment.
        is_rate = bool(_PARTIAL_OR_RATE.search(rate.text)) or names_money(rate)
        signs = (is_rate, counts_things(quantity), len(set(rates.values())) == 1)
        is_paid = known["amount"] or _BENEFIT.search(amount.text) or not names_money(amount)
        if is_paid and not names_money(quantity) and is_product(amounts, [counts, rates]):
            ways.append((signs, way))
    best = [way for signs, way in ways if all(signs >= other for other, _way in ways)]
    if len(best) != 1:
        return
    for role, label in best[0].items():
        draft.take(label, schema.field_named(str(schema.name_of(role))))


def take_monthly_sum(draft: BlockDraft) -> None:
    """Map a list's one monthly benefit as its rate, if no column is the rate or the amount."""
    name = draft.vocabulary.schema.name_of("standard")
    if not name or not draft.is_of_payments or draft.in_role("standard") or draft.in_role("amount"):
        return
    numeric = [label for label in draft.unplaced if draft.cells.figures(label)]
    monthly = [label for label in numeric if is_monthly_sum(label) and _BENEFIT.search(label.text)]
    if len(monthly) != 1 or any(words.search(monthly[0].text) for words in (OTHER_TIME, OWN_COST, DEDUCTED)):
        return
    draft.take(monthly[0], draft.vocabulary.schema.field_named(name))


def take_names(draft: BlockDraft) -> None:
    """Map the column that is most like the persons whom a list lacks; ask among equals."""
    name = draft.vocabulary.schema.name_of("person")
    if not name or not draft.is_of_payments or draft.labels_of(name):
        return
    signs = {label: _signs_of_names(draft, label) for label in draft.unplaced}
    best = [label for label in signs if any(signs[label]) and signs[label] == max(signs.values())]
    if len(best) == 1:
        draft.take(best[0], draft.vocabulary.schema.field_named(name))
    elif best:
        draft.supplied.add(name)
        draft.ask_for_field(best[0])


def _signs_of_names(draft: BlockDraft, label: HeadingLabel) -> tuple[bool, ...]:
    """Return whether most cells are surely names, the heading's head is a person, and most may be names."""
    texts = set(draft.cells.texts(label).values())
    half = len(draft.cells.entries) / 2
    is_signer = draft.vocabulary.is_unshown(label.upper, label.lower) and not label.text.startswith(_PAYEE)
    if is_signer or label.text.startswith(_PROXY) or draft.cells.figures(label) or len(texts) <= half:
        return ()
    is_sure = sum(bool(_NAME.fullmatch(text)) for text in texts) > half
    is_headed = bool(_PERSON.search(without_brackets(label.text)[0]))
    return is_sure, is_headed, is_sure or sum(map(is_person, texts)) > half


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


def _fits_arithmetic(draft: BlockDraft, label: HeadingLabel, column: Field) -> bool:
    """Return whether one of the item's sums or its product holds with this column, or it has one rate."""
    names = (mapped.field.name for mapped in draft.columns if mapped.field.is_numeric)
    figures = {name: draft.cells.figures(draft.labels_of(name)[0]) for name in names}
    figures[column.name] = draft.cells.figures(label)
    for rule in sums_of(draft):
        signs = rule.signs
        terms = [(sign, figures[name]) for name, sign in signs.items() if name in figures]
        residuals = (
            sum(sign * figures.get(row, 0) for sign, figures in terms) for row in draft.cells.entries
        )
        if column.name in signs and not any(residuals):
            return True
    product = product_of(draft)
    if not product or column.name not in (*product.of, product.is_):
        return False
    if all(name in figures for name in (*product.of, product.is_)):
        return is_product(figures[product.is_], [figures[name] for name in product.of])
    return column.role == "quantity" and is_in_ratio(figures.get(product.is_, {}), figures[column.name])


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

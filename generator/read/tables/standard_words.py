"""Finds the standard word for a category or a post that a village wrote in other words, or in English.

``lines`` are the rows of the village's words.csv: item, column, the village's word and the standard word.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from generator.core.config.catalogue.chart import TRANSFER, is_chart_category, meaning_of, read_title
from generator.core.values.english_names import choice_in_english
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.resource import Resource, WordLine
from generator.core.values.table import WrittenAccount
from generator.read.tables.posts import standard_post

# The only standard words whose English names version 0.5 knew without a line in words.csv.
_ENGLISH_IN_0_5 = (TRANSFER, "借入款", "归还借款", "借出款", "收回借款", "押金", "代收代付", "存款投资")


def standard_posts(posts: Iterable[str]) -> dict[str, str]:
    """Return the statutory post for each of ``posts`` that names one in English."""
    return {post: standard for post in dict.fromkeys(posts) if (standard := standard_post(post)) != post}


def standard_word(item: DisclosureItem, field: Field, word: str, side: str, lines: Sequence[WordLine]) -> str:
    """Return the standard word for ``word`` on ``side``, which is "income", "expense" or "".

    Look in the village's words.csv first, then among the known spellings and the English names, and then in
    the statutory chart. Return ``word`` if none has it.
    """
    meant = word_without_chart(item, field, word, side, lines)
    if not _has_chart(item, field) or not field.is_own(meant):
        return meant
    from generator.read.grids.account_words import category_of

    stated = (line.standard for line in reversed(lines) if line[:3] == (item.name, field.name, word))
    title = read_title(next((word for word in stated if is_chart_category(word, side)), word))
    # Only the whole table shows whether cash or bank means a transfer: see ``standard_words``.
    if title is None or title.is_money:
        return word
    return category_of(title, side, field) or word


def standard_words(
    item: DisclosureItem, field: Field, cells: Sequence[tuple[str, str]], lines: Sequence[WordLine]
) -> dict[tuple[str, str], str]:
    """Return the standard word for each word and side of one table's column."""
    meant = {cell: standard_word(item, field, *cell, lines) for cell in set(cells) if cell[0]}
    if _has_chart(item, field):
        titles = {cell: read_title(word) for cell, word in meant.items() if cell[1]}
        moved = [cell for cell, title in titles.items() if title and title.is_money]
        if moved and _names_other_sides(cells):
            meant |= dict.fromkeys(moved, TRANSFER)
    return meant


def _has_chart(item: DisclosureItem, field: Field) -> bool:
    return item.schema.rows.has_chart and field.role == "category"


def _names_other_sides(cells: Iterable[tuple[str, str]]) -> bool:
    """Return whether a column names the account on the other side of each entry, as a cash book does.

    A column of only cash and bank names the books themselves. A list of vouchers has its accounts of income
    and expense on the opposite sides. In neither does cash or bank mean a transfer.
    """
    votes = 0
    for word, side in cells:
        if side:
            opposite = "expense" if side == "income" else "income"
            votes += bool(meaning_of(word, side)) - bool(meaning_of(word, opposite))
    return votes > 0


def mapped_account(
    item: DisclosureItem, account: WrittenAccount, side: str, lines: Sequence[WordLine]
) -> str:
    """Return what words.csv makes of an account as the clerk wrote it, with code and sub-accounts; or ""."""
    field = item.schema.chart_field
    if field is None or not lines:
        return ""
    stated = {line.standard for line in lines if line[:3] == (item.name, field.name, account.text)}
    meant = standard_word(item, field, account.text, side, lines) if stated else ""
    return meant if meant in stated else ""


def word_without_chart(
    item: DisclosureItem, field: Field, word: str, side: str, lines: Sequence[WordLine]
) -> str:
    """Return what ``standard_word`` finds before it looks in the statutory chart."""
    keywords = item.category_rules.suggested.get(side, {}) if field.role == "category" else {}
    standards = field.constraints.get("enum", ())
    if word in (*standards, field.default):
        # A standard word can mean another category on the opposite side: 分红 (dividends) is an expense, but
        # as income it is 投资收益 (investment income).
        return next(
            (kind for kind, words in keywords.items() if word in words and word not in keywords), word
        )
    # The spellings are imported here because few villages have custom words; the others need not load them.
    from generator.read.grids.value_spellings import SPELLINGS

    stated = [line.standard for line in reversed(lines) if line[:3] == (item.name, field.name, word)]
    named = choice_in_english(word, standards)
    if named and not stated and named not in item.schema.rows.openings:
        # An English name is the standard word itself, even on the wrong side, where a check reports it.
        return standard_word(item, field, named, side, ())
    spelt = [standard for standard in standards if word in SPELLINGS.get(standard, ())]
    spelt.append(named)
    unfit = {
        kind
        for kinds in item.category_rules.suggested.values()
        for kind in kinds
        if keywords and kind not in keywords
    }
    unfit.update(item.schema.rows.openings)
    return next((word for word in (*stated, *spelt) if word in standards and word not in unfit), word)


def formerly_unknown_english(
    item: DisclosureItem, field: Field, words: Iterable[str], lines: Sequence[WordLine]
) -> set[str]:
    """Return those of ``words`` that are English names of standard words, but were custom in version 0.5."""
    mapped = {line.word for line in lines if line[:2] == (item.name, field.name)}
    named = {word: choice_in_english(word, field.words) for word in set(words) - mapped}
    return {word for word, standard in named.items() if standard and standard not in _ENGLISH_IN_0_5}


def english_category_lines(resource: Resource, lines: Sequence[WordLine]) -> set[int]:
    """Return the line numbers of the rows whose category is known only by its English name."""
    table = resource.table
    name = table.schema.name_of("category") or ""
    if not table.has_own_words(name):
        return set()
    mapped = {line.word for line in lines if line[:2] == (resource.item.name, name)}
    standards = table.schema.field_named(name).words
    english = {word for word in set(table.texts[name]) - mapped if choice_in_english(word, standards)}
    rows = zip(table.lines, table.texts[name], table.column(name), strict=True)
    return {line for line, word, meant in rows if word in english and word != meant}

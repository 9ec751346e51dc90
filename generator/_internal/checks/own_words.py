"""Gives a village's own words in open lists their standard meaning, and asks where sums depend on it.

A table's ``texts`` keep the village's word for readers; its ``values`` get the standard one for checks.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import compress

from generator._internal.checks.arithmetic.balances import RunningBalance
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import DisclosureItem, Field
from generator._internal.model.resource import Package, Resource, WordLine
from generator._internal.model.table import Table


def with_standard_words(package: Package) -> Package:
    """Return ``package`` with the standard word as the value of each cell that has one."""
    resources = list(package.resources)
    for index, one in enumerate(resources):
        table = _standardised(one.table, one.item, package.words)
        parts = {name: _standardised(part, one.item, package.words) for name, part in one.parts.items()}
        if table is not one.table or parts != one.parts:
            resources[index] = replace(one, table=table, parts=parts)
    return replace(package, resources=tuple(resources))


def _standardised(table: Table, item: DisclosureItem, lines: Sequence[WordLine]) -> Table:
    for name, field in table.schema.open_fields.items():
        if not table.has_own_words(name) and not _has_other_sides(table, item, name):
            continue
        cells = list(zip(table.written_words(name), _sides(table), strict=True))
        meant = {cell: standard_word(item, field, *cell, lines) for cell in set(cells) if cell[0]}
        table = replace(table, values={**table.values, name: list(map(meant.get, cells))})
    return table


def _has_other_sides(table: Table, item: DisclosureItem, name: str) -> bool:
    """Return whether a standard word stands on a side that does not list it."""
    return any(
        set(compress(table.texts.get(name, ()), table.values.get(table.schema.name_of(side) or "", ())))
        - categories.keys()
        for side, categories in item.suggested.items()
    )


def _sides(table: Table) -> list[str]:
    """Return for each row whether it is "income" or "expense"; "" if it is neither."""
    income, expense = (
        table.values.get(table.schema.name_of(role) or "", [None] * len(table))
        for role in ("income", "expense")
    )
    return [
        "income" if came else "expense" if went else "" for came, went in zip(income, expense, strict=True)
    ]


def standard_word(item: DisclosureItem, field: Field, word: str, side: str, lines: Sequence[WordLine]) -> str:
    """Return what ``word`` counts as on ``side``: by words.csv, else as a mere spelling, else itself."""
    keywords = item.suggested.get(side, {}) if field.role == "category" else {}
    standards = field.constraints.get("enum", ())
    if word in (*standards, field.default):
        # 分红 that is received is 投资收益.
        return next(
            (kind for kind, words in keywords.items() if word in words and word not in keywords), word
        )
    # Few villages have words of their own, and the others need not load these.
    from generator._internal.tables.value_spellings import SPELLINGS

    stated = [line.standard for line in reversed(lines) if line[:3] == (item.name, field.name, word)]
    spelt = [standard for standard in standards if word in SPELLINGS.get(standard, ())]
    unfit = {kind for kinds in item.suggested.values() for kind in kinds if keywords and kind not in keywords}
    unfit.update(item.schema.rows.openings)
    return next((one for one in (*stated, *spelt) if one in standards and one not in unfit), word)


def set_apart(item: DisclosureItem) -> set[str]:
    """Return the categories that are neither earned nor spent: openings, transfers and natures."""
    transfers = (item.check(RunningBalance) or RunningBalance()).transfers
    return {
        *item.schema.rows.openings,
        *item.natures,
        *transfers.get(item.schema.name_of("category") or "", ()),
    }


def proposed_category(text: str, keywords: Mapping[str, Sequence[str]], first: Container[str]) -> str:
    """Return the category of the keyword that ends last, since a Chinese phrase ends with its head.

    The categories ``first`` go before the others: 代缴医保 is no welfare. So does a loan's interest.
    """
    found = (
        (category in first or category == "利息", text.rfind(word) + len(word), len(word), category)
        for category, words in keywords.items()
        for word in words
        if word in text
    )
    return max(found, default=(False, 0, 0, ""))[-1]


def proposal_for(item: DisclosureItem, word: str, side: str) -> str:
    """Return the category that the schema proposes for an own word, or ""."""
    keywords, openings = dict(item.suggested.get(side, {})), item.schema.rows.openings
    for category, words in item.proposed.items():
        if category in keywords or category in openings:
            keywords[category] = (*keywords.get(category, ()), *words)
    return proposed_category(word.casefold(), keywords, item.natures)


def word_doubts(resource: Resource) -> Iterator[Finding]:
    """Yield one question for each word without a standard one that may be neither earned nor spent."""
    item, table = resource.item, resource.table
    name = table.schema.name_of("category") or ""
    if not table.has_own_words(name):
        return
    asked, apart = set(), set_apart(item)
    for word, side, line in zip(table.column(name), _sides(table), table.lines, strict=True):
        if not side or (word, side) in asked or not table.schema.open_fields[name].is_own(word):
            continue
        asked.add((word, side))
        if (likely := proposal_for(item, word, side)) in apart:
            place = Place(resource.path, line, name)
            yield Finding.of("word-doubt", place, likely=likely, item=item.name, column=name)


def words_set_apart(resource: Resource) -> dict[int, tuple[str, str]]:
    """Return by row each own word that keeps its entry out of income and expense, with its standard word."""
    table = resource.table
    name = table.schema.name_of("category") or ""
    if not table.has_own_words(name):
        return {}
    field, apart = table.schema.open_fields[name], set_apart(resource.item)
    cells = enumerate(zip(table.texts[name], table.column(name), strict=True))
    return {row: (word, meant) for row, (word, meant) in cells if meant in apart and field.is_own(word)}

"""Maps other spellings and keywords to the values that a column allows."""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem, TableSchema
from generator.importer.recognise.filling.category_words import (
    PAY_WORDS,
    WIDE_ACCOUNTS,
    decisive_words,
)
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.value_spellings import SPELLINGS


def suggested_words(item: DisclosureItem) -> dict[str, str]:
    """Return the category of each keyword that belongs to only one, across income and expense.

    A word such as 工资 has the category "": the summary must say whose pay it is. So has one whose
    meaning depends on the side, such as 借款.
    """
    by_spelling: dict[str, set[str]] = {}
    for kinds in item.category_rules.suggested.values():
        for kind, words in kinds.items():
            for word in decisive_words(kind, words):
                by_spelling.setdefault(word, set()).add(kind)
    categories = dict.fromkeys((*PAY_WORDS, *WIDE_ACCOUNTS) if by_spelling else (), "")
    for word, candidates in by_spelling.items():
        is_unambiguous = len(candidates) == 1 and candidates.isdisjoint(item.category_rules.natures)
        categories[word] = candidates.pop() if is_unambiguous else ""
    return categories


def spellings_for(
    schema: TableSchema, confirmed: ColumnMapping, renamed: Mapping[str, str]
) -> dict[tuple[str, str], str]:
    """Return the enum value for each column name and alternative spelling.

    ``renamed`` gives accounts by their former names. A clerk's confirmed spellings take precedence.
    """
    spellings: dict[tuple[str, str], str] = {}
    for column in schema.fields:
        allowed = set(column.constraints.get("enum", ()))
        for word in allowed:
            for spelling in SPELLINGS.get(word, ()):
                # 其它 may be another word of the same list.
                if spelling not in allowed:
                    spellings[column.name, normalise_label(spelling)] = word
        for former, word in renamed.items():
            if word in allowed and former not in allowed:
                spellings[column.name, normalise_label(former)] = word
    for (name, spelling), word in confirmed.values.items():
        spellings[name, normalise_label(spelling)] = word
    return spellings

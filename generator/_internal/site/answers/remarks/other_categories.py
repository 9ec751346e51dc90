"""Finds the ledger's entries that read like one category and are booked under another, on either side."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO
from generator._internal.site.answers.figures import number
from generator._internal.site.parts.number_text import YUAN
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.ledger_words import words_of
from generator._internal.site.year.passing_money import entries_in


def other_categories(
    village_data: VillageData, resources: Sequence[Resource], category: str, *, is_income: bool
) -> Iterator[str]:
    """Yield how many entries of the same side have a word of ``category``, which its sum leaves out."""
    words = words_of(category)
    found: list[tuple[LedgerEntry, str]] = [
        (entry, word[0])
        for resource in resources
        if words.search(village_data.once(_summaries, resource))
        for entry in village_data.once(entries_in, resource)
        if entry.is_income == is_income
        and entry.category != category
        and (word := words.search(entry.summary))
    ]
    if (total := sum((entry.amount for entry, _word in found), ZERO)) > 0:
        quoted = dict.fromkeys(_("「{label}」").format(label=word) for _entry, word in found)
        yield _("别的类别里另有 {count} 笔、{amount}写着{words}，没有算在里面。").format(
            count=len(found), amount=number(total, YUAN).text, words=_("、").join(quoted)
        )


def other_side(
    village_data: VillageData, resources: Sequence[Resource], category: str, *, is_income: bool
) -> Iterator[str]:
    """Yield what went the other way under the name of ``category``: a question may have meant either."""
    amounts = [
        entry.amount
        for resource in resources
        if category in village_data.once(_summaries, resource)
        for entry in village_data.once(entries_in, resource)
        if entry.is_income != is_income and category in entry.summary
    ]
    if (total := sum(amounts, ZERO)) > 0:
        wording = (
            _("另有 {count} 笔支出写着「{word}」，共 {amount}，没有相抵。")
            if is_income
            else _("另有 {count} 笔收入写着「{word}」，共 {amount}，没有相抵。")
        )
        yield wording.format(count=len(amounts), word=category, amount=number(total, YUAN).text)


def _summaries(village_data: VillageData, resource: Resource) -> str:
    """Return all summaries as one text, so that most months need one search and not one for each row."""
    return "\n".join(entry.summary for entry in village_data.once(entries_in, resource))

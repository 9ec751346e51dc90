"""Finds the questions and citations in a village's public records that refer to the rows of one table.

A reference remains after its row is removed, so that row's number must not be given to another row.

A *thing* is a row that other records can cite by its key, such as a project or a contract.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from generator.check.arithmetic.cross_table import CrossTotal, Reference
from generator.core.values.item import DisclosureItem, ThingRule
from generator.core.values.resource import Package, Resource
from generator.core.values.spoken_references import reference_in
from generator.subjects.finance.citations import citation_pattern, written_citations

_KEY = re.compile("[A-Za-z0-9-]+")


@dataclass(frozen=True, slots=True)
class RowReference:
    """The ``key`` of the row that is meant, "" for the page; and the ``words`` of the row that says so.

    ``cited_in`` is the title of the record that cites a thing; "" for a villager's question.
    """

    key: str
    words: str
    cited_in: str = ""


def references_to(package: Package, item: DisclosureItem, stem: str) -> list[RowReference]:
    """Return the references to an item's table ``stem`` and to its things, whether or not those exist."""
    prefix = f"{reference_in(package.village.slug, item.name, stem)}-".lower()
    references = []
    for resource in package.resources:
        if resource.item.is_private:
            continue
        asked = resource.table.texts.get(resource.item.schema.name_of("asked") or "", ())
        references += [
            RowReference(text[len(prefix) :], _words(resource, index))
            for index, text in enumerate(asked)
            if f"{text}-".lower().startswith(prefix)
        ]
        if item.things is not None:
            references += [
                RowReference(key, _words(resource, index), resource.title)
                for index, key in _citations(resource, item.name, item.things)
            ]
    return list(dict.fromkeys(references))


def referred_keys(package: Package, item: DisclosureItem, stem: str) -> set[str]:
    """Return the keys, in lower case, that no new row of a table may be given."""
    return {reference.key.lower() for reference in references_to(package, item, stem)}


def _words(resource: Resource, index: int) -> str:
    leads = resource.table.texts.get(resource.item.schema.name_of("lead") or "", ())
    return leads[index] if leads else ""


def _citations(resource: Resource, item: str, things: ThingRule) -> Iterator[tuple[int, str]]:
    texts = resource.table.texts
    for rule in resource.item.rules(Reference):
        if (rule.item, rule.to) == (item, things.key) and not (rule.part or rule.other_part):
            yield from ((index, key) for index, key in enumerate(texts.get(rule.column, ())) if key)
    # A summary table only repeats the ledger's words.
    if things.cited and not resource.item.has_check(CrossTotal):
        words = (things.cited,)
        pattern = citation_pattern(words)
        for column in (column for column in texts.values() if pattern.search("\n".join(column))):
            for index, text in enumerate(column):
                keys = (citation.key for citation in written_citations(text, words))
                yield from ((index, key) for key in keys if _KEY.fullmatch(key))

"""Identifies the errors and warnings that this version reports, but version 0.1 did not.

The publication log of 0.1 does not record which tables were held back. So only the error's code can
distinguish a table that is now taken off the site from one that was never published.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.check_context import possible_cells
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.county_config import CountyConfig, written_rules
from generator.core.language.findings.record_findings import RECORDS
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.resource import Package, Resource
from generator.read.tables.row_doubts import PUNCTUATION

# Errors that 0.1 did not have, or raised in fewer cases.
_NEWER_CODES = frozenset(
    (
        "total-stray",
        "of-which-stray",
        "cell-derived",
        "period-dates",
        "period-early",
        "period-split",
        "row-no-money",
        "account-no-money",
        *PUNCTUATION,
    )
)
# For each item whose schema has gained a check since the first release, that check's error code.
_GAINED = {
    **dict.fromkeys(("community_fund", "debts", "donations", "relief_funds"), "continuity"),
    "balance_sheet": "part-totals",
}


def is_newly_refused(resource: Resource, package: Package, catalogue: Catalogue) -> bool:
    """Return whether version 0.1 may have published a ``resource`` that is held back now."""
    codes = {finding.code for finding in resource.findings if finding.is_error}
    codes -= {*_NEWER_CODES, _GAINED.get(resource.item.name, "")}
    if not resource.table.unstated:
        codes.discard("opening-missing")
    earlier = (other for other in package.resources if other.period.end <= resource.period.end)
    if any(other.table.written is not None for other in earlier):
        # The reader may now drop a total row that 0.1 counted as an entry, so comparisons between tables can
        # fail today although they passed then.
        codes -= {"continuity", "cross-total"}
    if resource.table.written is not None:
        codes.discard("running-balance")
    # In 0.1, a rule whose ``where`` condition was on a column other than text never matched any row.
    return not codes or (codes.isdisjoint(RECORDS) and any(_typed_conditions(resource.item, catalogue)))


def unused_word_findings(package: Package, config: CountyConfig) -> Iterator[Finding]:
    """Yield a warning for each value in a rule's ``where`` that does not fit its column's type.

    Such a value never matches. The warning points at the item's newest table.
    """
    for resource in {resource.item.name: resource for resource in package.resources}.values():
        for column, words in _typed_conditions(resource.item, config.catalogue):
            for word in words:
                if not possible_cells(column, [word]):
                    facts = {"schema": resource.item.source, "column": column.name, "word": word}
                    yield Finding.of("rule-unused", Place(resource.path), **facts)


def _typed_conditions(item: DisclosureItem, catalogue: Catalogue) -> Iterator[tuple[Field, Sequence[str]]]:
    """Yield each number, date or boolean column in a rule's ``where``, with the values it is to match."""
    for options in item.written_checks.values():
        for rule in written_rules(options):
            for where, part in (("where", "part"), ("other_where", "other_part")):
                for name, words in rule.get(where, {}).items():
                    owner = item if where == "where" else catalogue.versions[rule["item"]][-1]
                    column = owner.parts.get(rule.get(part, ""), owner.schema).field_named(name)
                    if column.type != "string":
                        yield column, words

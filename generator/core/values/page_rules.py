"""Separates what a schema puts on a page from the optional columns that the record's file fills.

The "rules" aspect of a record is one digest of both, so a change of that digest does not show which of them
changed. A village's aspect ``OPTIONAL`` therefore breaks down each digest that covers an optional column.

An "aspect" is a named value that the publication log stores about a page; see ``shown_records``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

OPTIONAL = "optional"
# The aspect is never empty, because its absence marks a log entry of version 0.6 or earlier.
_NONE = "none"


class PageRules(NamedTuple):
    """The "rules" ``digest`` of a page, and the digest that it has without optional columns (``required``).

    ``optional`` has digests of the name and the definition of each optional column or part on the page.
    """

    digest: str
    required: str
    optional: tuple[tuple[str, str], ...] = ()

    def has_same_schema(self, other: PageRules) -> bool:
        """Return whether two pages differ at most in which optional columns and parts they show."""
        if self.required != other.required:
            return False
        definitions = dict(other.optional)
        return all(definitions.get(name, definition) == definition for name, definition in self.optional)


def optional_aspect(pages: Iterable[PageRules]) -> str:
    """Return a village's aspect: "digest:required:name.definition:…" for each digest, joined by slashes."""
    entries = set()
    for rules in pages:
        if rules.digest != rules.required:
            columns = map(".".join, rules.optional)
            entries.add(":".join((rules.digest, rules.required, *columns)))
    return "/".join(sorted(entries)) or _NONE


def logged_rules(record: Mapping[str, str], village: Mapping[str, str]) -> PageRules:
    """Return the rules of a page, given the aspects of its record and of its village."""
    digest = record.get("rules", "")
    for entry in village.get(OPTIONAL, "").split("/"):
        logged, _colon, rest = entry.partition(":")
        if logged == digest:
            required, *columns = rest.split(":")
            pairs = (column.partition(".") for column in columns)
            return PageRules(digest, required, tuple((name, definition) for name, _dot, definition in pairs))
    return PageRules(digest, digest)

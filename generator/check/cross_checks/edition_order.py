"""Warns the clerk of editions of village rules that the site cannot put in order."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.cross_checks.village_books import Books
from generator.core.values.finding import Finding, Place
from generator.subjects.rules.edition import RULES, read_edition
from generator.subjects.rules.succession import is_draft, precedes, versions_of


def unordered_editions(books: Books) -> Iterator[Finding]:
    """Yield a warning for each edition of rules that neither precedes nor follows another of its text."""
    rules = [resource for resource in books.package.resources if resource.item.name == RULES]
    if len(rules) < 2:
        return
    editions = [rule for rule in rules if read_edition(rule) and not is_draft(rule)]
    for index, edition in enumerate(editions):
        for other in versions_of(edition, editions[:index]):
            if not precedes(edition, other) and not precedes(other, edition):
                yield Finding.of("editions-unordered", Place(edition.path), other=other.path)
                break

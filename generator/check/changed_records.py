"""Checks that a record exists when a notice or a decision claims to amend it."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.books.village_books import Books
from generator.core.values.finding import Finding, Place


def change_findings(books: Books) -> Iterator[Finding]:
    """Yield a warning for each 变更 ("amends") cell that names no other record of the village."""
    package = books.package
    for resource in package.resources:
        column = resource.table.schema.name_of("changes") or ""
        for index, cell in enumerate(resource.table.texts.get(column, ())):
            others = (other for other in package.resources if other is not resource)
            if cell and not any(cell == f"{other.item.name}/{other.stem}" for other in others):
                place = Place(resource.path, resource.table.line_of(index, column), column)
                yield Finding.of("changed-record-missing", place, column=column)

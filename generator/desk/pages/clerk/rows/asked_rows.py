"""Finds the page and the row that a villager asked about: chosen from lists, or pasted with her words.

A "reference" is the text by which a question names a page. A row's reference is that of its page, a hyphen
and the row's key.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from generator.compare.row_history.asked_rows import longest_named, words_of
from generator.core.language import _, join_texts, translate_term
from generator.core.values.resource import Package, Resource
from generator.core.values.spoken_references import reference_of, row_keys, row_references, spoken_row
from generator.core.values.village import Village
from generator.desk.pages.views.choices import Choice, ChoiceGroup
from generator.desk.web.form_input import text_field
from generator.importer.receipts.receipt_changes import IDENTIFYING_ROLES
from generator.render.data.lookups.question_replies import row_anchor


@dataclass(frozen=True, slots=True)
class AskedView:
    """A village's pages, the reference of the chosen ``page``, its rows, and the whole ``reference``."""

    pages: tuple[ChoiceGroup, ...]
    page: str
    rows: tuple[Choice, ...]
    reference: str


def asked_view(package: Package, reference: str) -> AskedView:
    """Return the choices among the records as their pages show them, with ``reference`` chosen."""
    resources = sorted(package.resources, key=lambda entry: entry.period, reverse=True)
    groups: dict[str, list[Choice]] = {}
    # Most questions are about the monthly ledger.
    for resource in sorted(resources, key=lambda entry: entry.item.cadence != "monthly"):
        groups.setdefault(translate_term(resource.item.title), []).append(
            Choice(reference_of(resource), _title(resource))
        )
    chosen = _resource_of(reference, resources)
    page, rows = (reference_of(chosen), list(_rows(chosen))) if chosen else (reference, [])
    # A reference that was typed into a spreadsheet stays as it is.
    if reference and chosen is None:
        groups[_("As written before")] = [Choice(reference, reference)]
    elif reference not in (page, *(row.value for row in rows)):
        rows.append(Choice(reference, reference))
    pages = tuple(ChoiceGroup(title, tuple(choices)) for title, choices in groups.items())
    return AskedView(pages, page, tuple(rows), reference)


def asked_text(reference: str, resources: Iterable[Resource]) -> str:
    """Return the page and the row that a reference points to, in words; the reference if there is none."""
    resource = _resource_of(reference, resources)
    if resource is None:
        return reference
    if reference == reference_of(resource):
        return _title(resource)
    row = next((row.title for row in _rows(resource) if row.value == reference), reference)
    return join_texts(" ", (_title(resource), row))


def _resource_of(reference: str, resources: Iterable[Resource]) -> Resource | None:
    matching = (entry for entry in resources if f"{reference}-".startswith(f"{reference_of(entry)}-"))
    return max(matching, key=lambda entry: len(entry.stem), default=None)


def asked_in(form: Mapping[str, str]) -> str:
    """Return the reference that a form chooses; a row of the page that was chosen before does not count."""
    page = text_field(form, "asked_page")
    row = text_field(form, "asked_row")
    return row if page and row.startswith(f"{page}-") else page


def referred_row(
    text: str, villages: Sequence[Village], read: Callable[[Village], Package]
) -> tuple[Resource, str] | None:
    """Return the record that a reference or a link somewhere in ``text`` names, and the row's reference.

    The row's reference is "" if the table has no such row. ``read`` returns records as their pages show them.
    """
    slugs = [(village.slug, village) for village in villages]
    packages: dict[str, Package] = {}
    # Each run of characters that may be a URL or a reference.
    for name in re.findall(r"[\w./#?=&%-]+", text, re.ASCII):
        # The site may be in a folder of its host, so try the name from each of its folders on.
        folders = name.split("/")
        for start in range(len(folders)):
            named, words = longest_named(words_of("/".join(folders[start:])), slugs)
            packages |= {village.slug: read(village) for village in named if village.slug not in packages}
            pages = (resource for village in named for resource in packages[village.slug].resources)
            resources, rest = longest_named(
                words, ((f"{page.item.name} {page.stem}", page) for page in pages)
            )
            if resources:
                row = words_of(name.partition(f"#{row_anchor('')}")[2]) if "/" in name else rest
                keys = row_references(resources[0].table)
                return resources[0], next((key for key in keys if words_of(key) == row), "")
    return None


def _title(resource: Resource) -> str:
    lead = resource.table.texts.get(resource.item.schema.name_of("lead") or "", ())
    if resource.item.is_document and lead:
        return join_texts(" ", (resource.period.title, str(lead[0])))
    return resource.title


def _rows(resource: Resource) -> Iterator[Choice]:
    table, item = resource.table, resource.item
    if item.is_document or item.is_private or resource.is_held_back:
        return
    names = map(item.schema.name_of, IDENTIFYING_ROLES)
    columns = [table.texts[name] for name in names if name and name in table.texts]
    numbers = row_keys(table, item.schema)
    for index, key in enumerate(row_references(table)):
        number = _("No. {row}").format(row=spoken_row(numbers[index]))
        words = (number, *(column[index] for column in columns))
        yield Choice(f"{reference_of(resource)}-{key}", join_texts(" ", filter(None, words)))

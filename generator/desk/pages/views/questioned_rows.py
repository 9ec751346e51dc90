"""Finds the questions and citations that point to a row which a submission or a revert changes.

A villager's question may be about a page or one of its rows. A citation is the mention of a project or
contract in another record. Both are "references", which may point to the wrong row after a change.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator.core.language import _, join_list, translate_term
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Package, Resource
from generator.core.values.spoken_references import row_keys, spoken_row
from generator.importer.receipts.receipt_changes import IDENTIFYING_ROLES
from generator.importer.staging.preview_checks import StagedTable, with_staged
from generator.importer.write.row_references import RowReference, references_to

# The cells by which a person recognises each row, by the row's key in lower case.
_Rows = dict[str, dict[str, object]]


def questioned_rows(package: Package, tables: Sequence[StagedTable]) -> Iterator[str]:
    """Yield a sentence for each reference to a row that ``tables`` remove, add, or may turn into another."""
    stems = (
        (table.item, f"{table.period.text}--{table.slug}" if table.slug else table.period.text)
        for table in tables
    )
    if referred := [(item, stem) for item, stem in stems if references_to(package, item, stem)]:
        yield from moved_references(package, with_staged(package, tables, ()), referred)


def moved_references(
    before: Package, after: Package, tables: Iterable[tuple[DisclosureItem, str]]
) -> list[str]:
    """Return a sentence for each reference that stays while its row in ``tables`` does not."""
    sentences = []
    for item, stem in tables:
        old, new = (package.of_item(item.name) for package in (before, after))
        title = next((resource.title for resource in (*old, *new) if resource.stem == stem), "")
        kept = set(references_to(after, item, stem))
        asked = [_asked_rows(resources, stem) for resources in (old, new)]
        cited = [_things(resources) for resources in (old, new)]
        for reference in references_to(before, item, stem):
            was, now = (rows.get(reference.key.lower()) for rows in (cited if reference.cited_in else asked))
            if reference in kept and was != now and (reference.key or now is None):
                sentences.append(_sentence(title, reference, was, now))
    return list(dict.fromkeys(sentences))


def _sentence(
    title: str, reference: RowReference, was: dict[str, object] | None, now: dict[str, object] | None
) -> str:
    who = _("“{words}” in “{record}”") if reference.cited_in else _("a villager's question “{words}”")
    if not reference.key:
        text = _("“{title}” goes, but {who} still points to this page.")
    elif now is None:
        text = _("No. {row} of “{title}” goes, but {who} still points to this row.")
    elif was is None:
        text = _(
            "No. {row} of “{title}” does not exist now, but {who} points to it, "
            "and will then point to “{cells}”. "
        )
    else:
        text = _("No. {row} of “{title}” changes in {columns}, and {who} still points to this row. ")
    old_cells = was or {}
    new_cells = now or {}
    changed = (name for name, cell in new_cells.items() if cell != old_cells.get(name))
    sentence = text.format(
        title=title,
        row=spoken_row(reference.key),
        who=who.format(record=reference.cited_in, words=reference.words),
        columns=join_list(map(translate_term, changed)),
        cells=" ".join(str(cell) for cell in new_cells.values() if cell),
    )
    advice = (
        "" if now is None else _("If it is not the same entry, correct the record that points to it too.")
    )
    return sentence + advice


def _asked_rows(resources: Iterable[Resource], stem: str) -> _Rows:
    """Return the rows that a question can be about; the page itself has the key ""."""
    resource = next((shown for shown in resources if shown.stem == stem), None)
    if resource is None:
        return {}
    if resource.item.is_private or resource.item.is_document or not len(resource.table):
        return {"": {}}
    return {"": {}} | _rows(resource, row_keys(resource.table, resource.item.schema), IDENTIFYING_ROLES)


def _things(resources: Iterable[Resource]) -> _Rows:
    """Return the latest name of each project or contract, without its figures, which change over time."""
    rows: _Rows = {}
    for resource in resources:
        if resource.item.things is not None and not resource.item.is_private:
            rows |= _rows(resource, resource.table.texts.get(resource.item.things.key, ()), ("lead",))
    return rows


def _rows(resource: Resource, keys: Sequence[str], roles: Sequence[str]) -> _Rows:
    table, schema = resource.table, resource.item.schema
    names = [name for name in map(schema.name_of, roles) if name and name in table.values]
    columns = {name: table.column(name) for name in names}
    return {key.lower(): {name: columns[name][index] for name in names} for index, key in enumerate(keys)}

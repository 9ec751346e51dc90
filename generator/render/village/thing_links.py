"""Links cells that name a subject (a "thing"), such as a road or contract, to its page.

``thing.own`` are the rows that define a thing, and ``thing.others`` those that cite it. A "register" here is
another item's table, such as that of receivables.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from operator import itemgetter

from markupsafe import escape

from generator.core.language import _, join_clauses, translate_term, with_label
from generator.core.language.languages import ENGLISH
from generator.core.values.resource import Resource, publishable
from generator.core.values.table import Table
from generator.render.answers.remarks.in_force import standing_of
from generator.render.answers.time_spans import begun
from generator.render.data.lookups.thing_finder import Thing, ThingId, ThingMention
from generator.render.data.village_data import VillageData
from generator.render.parts.html_tables import format_cell
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import has_bare_columns, in_unit, ledger_figure, plain_amount
from generator.render.renderer import relative_link_function
from generator.subjects.finance.citations import Ref

_AMOUNT_ROLES = ("income", "expense", "amount", "closing")


def linked_cells(
    village_data: VillageData, resource: Resource, table: Table, *, folded: bool
) -> Mapping[str, list[str]]:
    """Return the columns in which things are named as HTML, each name a link to the thing's page.

    The cell that opens a ``folded`` row cannot hold a link, so the key or category cell gets it.
    """
    if not village_data.things.by_id or resource.item.is_private:
        return {}
    link = relative_link_function(village_data.resource_url(resource), village_data.prefix)
    things_by_column: dict[str, dict[int, dict[ThingId, Thing]]] = {}
    rule = resource.item.things
    label_column = table.schema.name_of("lead")
    if rule is not None and label_column is not None:
        for index, key in enumerate(table.texts.get(rule.key, ())):
            if thing := village_data.things.in_year((resource.item.name, key), resource.period.end.year):
                things_by_column.setdefault(label_column, {})[index] = {thing.id: thing}
    for column, index, thing in village_data.things.named_in(resource, table):
        things_by_column.setdefault(column, {}).setdefault(index, {})[thing.id] = thing
    if folded and label_column is not None and label_column in things_by_column:
        rows = things_by_column.pop(label_column)
        beside = rule.key if rule is not None else table.schema.name_of("category")
        if beside is not None:
            things_by_column[beside] = {**rows, **things_by_column.get(beside, {})}
    cells = {}
    for column, rows in things_by_column.items():
        field = table.schema.field_named(column)
        html = [str(escape(format_cell(field, value))) for value in table.written_words(column)]
        for index, things in rows.items():
            for thing in things.values():
                target = link(village_data.thing_url(thing.id))
                html[index] = _linked(html[index], thing, target, village_data.config.settings.language)
        cells[column] = html
    return cells


def _linked(text: str, thing: Thing, target: str, language: str) -> str:
    """Return ``text``, which is escaped, with a link to ``thing`` in or behind it."""
    if text.startswith("<a") and text.endswith("</a>"):
        return text  # Links cannot be nested.
    key = str(escape(thing.key))
    ref = Ref(thing.rule.cited, key)
    english = ref.written_in(ENGLISH)
    for name in (str(ref), f"{ref.word}{key}", english, english[:1].upper() + english[1:]):
        if thing.rule.cited and name in text:
            return text.replace(name, f'<a href="{target}">{name}</a>', 1)
    if text in (key, escape(thing.title)):
        return f'<a href="{target}">{text}</a>'
    return f'{text} <a href="{target}">{ref.written_in(language)}</a>'


def things_named(village_data: VillageData, resource: Resource) -> tuple[ListLink, ...]:
    """Return links to the things that a document names, or to what is owed on a table's own."""
    table = village_data.tables.get(resource.path)
    if table is None or not resource.item.is_document:
        return tuple(_arrears(village_data, resource))
    things = village_data.things.by_id.values()
    named = (thing for thing in things if any(mention.resource is resource for mention in thing.others))
    return tuple(thing_line(village_data, thing) for thing in named)


def _arrears(village_data: VillageData, resource: Resource) -> Iterator[ListLink]:
    """Yield what the newest record of another register says is still owed on a table's things."""
    if not resource.item.things:
        return
    for thing in village_data.things.by_id.values():
        if thing.newest.resource is resource:
            for entry, note in owed_on(village_data, thing):
                yield ListLink(entry.text("lead"), note, None, village_data.resource_url(entry.resource))


def owed_on(village_data: VillageData, thing: Thing) -> Iterator[tuple[ThingMention, str]]:
    """Yield a thing's unpaid rows in other registers' newest records, with a note of record and amount."""
    for entry in thing.others:
        other = entry.resource
        if entry.is_owed and other.period == village_data.items[other.item.name][-1].period:
            yield entry, with_label(other.title, amounts_text(entry))


def amounts_text(entry: ThingMention) -> str:
    """Return a row's non-zero amounts with their column names; a dated row's only amount without name."""
    schema = entry.table.schema
    amounts = []
    for role in ("balance",) if entry.is_owed else _AMOUNT_ROLES:
        name = schema.name_of(role)
        value = entry.cell(name)
        if name is not None and value:
            amounts.append(
                (translate_term(name), in_unit(plain_amount(value), schema.field_named(name).unit))
            )
    if len(amounts) == 1 and schema.name_of("date"):
        return amounts[0][1]
    return join_clauses(f"{name} {figure}" for name, figure in amounts)


def item_things(village_data: VillageData, item: str) -> tuple[ListLink, ...]:
    """Return the things in an item's current record, and those left open before it; unfinished ones first."""
    things = village_data.once(_begun_things, item)
    newest = max((thing.newest.resource.period for thing in things), default=None)
    current = [thing for thing in things if thing.newest.resource.period == newest]
    lines = [(_is_finished(thing), thing_line(village_data, thing)) for thing in current]
    lines += [(False, line) for line in dropped_things(village_data, item)]
    return tuple(line for _is_done, line in sorted(lines, key=itemgetter(0)))


def _begun_things(village_data: VillageData, item: str) -> list[Thing]:
    now = begun(village_data, publishable(village_data.items.get(item, ())))
    until = max((resource.period.start for resource in now), default=date.min)
    things = []
    for thing in village_data.things.by_id.values():
        if thing.id[0] != item:
            continue
        mentions = tuple(mention for mention in thing.own if mention.resource.period.start <= until)
        if mentions:
            things.append(thing._replace(own=mentions))
    return things


def dropped_things(village_data: VillageData, item: str) -> list[ListLink]:
    """Return the things that an item's current record leaves out, although they were unfinished."""
    things = village_data.once(_begun_things, item)
    newest = max((thing.newest.resource.period for thing in things), default=None)
    lines = []
    for thing in things:
        if newest and (last := village_data.things.left_open(thing, newest)):
            line = thing_line(village_data, thing)
            note = _("Listed as “{state}” in the table for {period}, but not in later tables").format(
                period=last.resource.period.title, state=line.note
            )
            lines.append(line._replace(note=note))
    return lines


def _is_finished(thing: Thing) -> bool:
    """Return whether the last step was taken."""
    return bool(thing.rule.steps) and thing.newest.cell(list(thing.rule.steps)[-1]) is not None


def thing_line(village_data: VillageData, thing: Thing) -> ListLink:
    """Return a link to a thing, with its name, its status, and the amounts paid and agreed."""
    note = join_clauses((*states_of(thing, village_data)[:1], *_progress_text(thing)))
    return ListLink(thing.title, note, None, village_data.thing_url(thing.id))


def states_of(thing: Thing, village_data: VillageData | None = None) -> tuple[str, ...]:
    """Return the cells of a thing's status; with ``village_data``, its days may overrule the first."""
    entry, schema = thing.newest, thing.newest.table.schema
    cells = [format_cell(schema.field_named(name), entry.cell(name)) for name in thing.rule.now]
    if village_data and (rule := entry.resource.item.in_force) and not rule.part:
        standing = standing_of(village_data, rule, entry.table, entry.index)
        cells[:1] = [standing.words] if standing else cells[:1]
    return tuple(cell for cell in cells if cell)


def _progress_text(thing: Thing) -> Iterator[str]:
    paid, agreed = map(thing.newest.cell, (thing.rule.done, thing.newest.whole_column(thing.rule)))
    if paid is not None and agreed:
        unit = thing.newest.table.schema.field_named(thing.rule.done).unit
        part, whole = (
            plain_amount(value) if has_bare_columns() else ledger_figure(value, unit)
            for value in (paid, agreed)
        )
        yield _("{done}: {sum} of {whole}").format(
            done=translate_term(thing.rule.done), sum=part, whole=whole
        )

"""Renders a financial statement with one column per accounting entity."""

from __future__ import annotations

from decimal import Decimal

from markupsafe import Markup, escape

from generator.messages import _, translate_term
from generator.model.resource import Resource
from generator.model.table import Table
from generator.pages.number_text import amount

# More columns of money do not fit on a phone.
_MOST_ENTITIES = 3


def statement_html(resource: Resource, table: Table) -> Markup | None:
    """Return a statement with a column for each entity; None for a table that is laid out otherwise."""
    schema = table.schema
    roles = [schema.name_of(role) for role in ("entity", "kind", "lead", "amount")]
    if resource.item.layout != "statement" or None in roles or not len(table):
        return None
    sums: dict[tuple[str, str], dict[str, Decimal]] = {}
    for entity, kind, label, value in zip(*(table.column(name) for name in roles if name), strict=True):
        line = sums.setdefault((kind or "", label or ""), {})
        if entity in line or value is None:
            return None
        line[entity or ""] = value
    entities = list(dict.fromkeys(entity for line in sums.values() for entity in line))
    if len(entities) > _MOST_ENTITIES:
        return None
    total = str(resource.item.laws.get("total", {}).get("total", ""))
    return Markup("").join(_lines(sums, entities, total))


def _lines(sums: dict[tuple[str, str], dict[str, Decimal]], entities: list[str], total: str) -> list[Markup]:
    heads = Markup("").join(
        Markup('<th scope="col" class="num">{}</th>').format(translate_term(name)) for name in entities
    )
    lines = [
        Markup('<table class="sheet"><thead><tr><th scope="col">{}</th>{}</tr></thead>').format(
            _("元"), heads
        )
    ]
    for kind in dict.fromkeys(kind for kind, _label in sums):
        title = escape(translate_term(kind))
        lines.append(
            Markup('<tbody><tr><th colspan="{}" scope="rowgroup">{}</th></tr>').format(
                len(entities) + 1, title
            )
        )
        # The total row comes last.
        labels = sorted(
            (label for row_kind, label in sums if row_kind == kind), key=lambda label: label == total
        )
        for label in labels:
            cells = Markup("").join(_cell(entity, sums[kind, label].get(entity)) for entity in entities)
            opening = Markup('<tr class="sum">') if label == total else Markup("<tr>")
            lines.append(
                opening + Markup('<th scope="row">{}</th>{}</tr>').format(translate_term(label), cells)
            )
        lines.append(Markup("</tbody>"))
    lines.append(Markup("</table>"))
    return lines


def _cell(entity: str, value: Decimal | None) -> Markup:
    text = "" if value is None else amount(value)
    return Markup('<td class="num" data-label="{}">{}</td>').format(translate_term(entity), text)

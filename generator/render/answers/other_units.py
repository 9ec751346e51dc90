"""Keeps a sum of money where some rows are counted in another unit, such as 户 or 笔, and names those.

For example, a table may give some rows in 元 and others in 户 (households) or 笔 (transactions).
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import _, in_quotes, join_list, ngettext, translate_term, with_qualifier
from generator.core.values.answer_rule import COUNT, pieces_of
from generator.read.formats.cells.units import money_factor
from generator.render.answers.figures import Rows, figure_of
from generator.render.answers.named_persons import lists_persons, names_somebody

# The roles of the columns of money that do not say what a row is worth: a rate, and money paid by others.
_NO_WORTH = ("standard", "off_books")
_MOST_NAMED = 2


def sums_by_unit(wording: str, rows: Rows) -> bool:
    """Return whether ``wording`` counts no rows, and sums a column whose unit is given in each row."""
    if not rows.schema.name_of("measure"):
        return False
    pieces = [(name, form) for _words, name, form in pieces_of(wording) if name]
    if any(name == COUNT for name, _form in pieces):
        return False
    return any(form == "sum" and not rows.schema.field_named(name).unit for name, form in pieces)


def split_by_unit(rows: Rows) -> tuple[Rows, Rows]:
    """Return the rows whose unit is money, and the others."""
    pairs = list(zip(rows.rows, rows.cells(rows.schema.name_of("measure") or ""), strict=True))
    money = [row for row, unit in pairs if money_factor(unit or "")]
    others = [row for row, unit in pairs if not money_factor(unit or "")]
    return Rows(rows.schema, money, rows.unsure), Rows(rows.schema, others)


def not_in_money(rows: Rows) -> Iterator[str]:
    """Yield that ``rows`` are not in a sum of money, with what the table says they are worth."""
    schema = rows.schema
    lead = rows.schema.name_of("lead")
    if not rows.rows:
        return
    names = list(dict.fromkeys(rows.cells(lead))) if lead and not lists_persons(schema) else []
    if 0 < len(names) <= _MOST_NAMED and all(names) and not any(map(names_somebody, names)):
        text = join_list(in_quotes(name) for name in names)
    else:
        text = ngettext("{count} row", "{count} rows", len(rows.rows)).format(count=len(rows.rows))
    figures = [field for field in schema.fields if field.role not in _NO_WORTH]
    columns = [field.name for field in figures if money_factor(field.unit or "")]
    if len(columns) == 1 and (worth := figure_of(rows, columns[0], "sum")) and not worth.blank:
        text = with_qualifier(text, f"{translate_term(columns[0])} {worth.text}")
    yield _("The total excludes {rows} not recorded in yuan.").format(rows=text)

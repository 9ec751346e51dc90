"""Defines the SQLite views that have English names and numeric amounts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from generator.render.exports.export_tables import (
    CORRECTIONS,
    LEDGER,
    LIST_TOTALS,
    NUMBER,
    ROW_KINDS,
    ROW_VERSIONS,
    SUBSIDIES,
    ExportTable,
)


class _View(NamedTuple):
    """A view of one of an item's tables. ``columns`` maps each English name to a role or a column name."""

    name: str
    item: str
    part: str
    columns: Mapping[str, str]


_LEDGER_ROLES = ("voucher", "entity", "account", "category", "income", "expense", "balance")
_VIEWS = (
    _View(
        "ledger", LEDGER, "", {"date": "date", "description": "lead"} | {role: role for role in _LEDGER_ROLES}
    ),
    _View(
        "subsidies",
        SUBSIDIES,
        "",
        {
            "scheme": "lead",
            "village_group": "group",
            "households": "户数",
            "persons": "人数",
            "recipients": "count",
            "amount": "amount",
        },
    ),
    _View(
        "candidates",
        "election",
        "候选人",
        {"round": "round", "post": "post", "name": "candidate", "votes": "votes", "result": "outcome"},
    ),
    _View(
        "articles",
        "village_rules",
        "条款",
        {"position": "number", "label": "label", "chapter": "chapter", "title": "lead", "text": "text"},
    ),
)
_PLACE = {"village": "村标识", "village_name": "村名", "period": "期间", "slug": "分表", "line": "行号"}
# The table names in these statements are constants, or are quoted.
_SUBSIDY_LISTS = f"""
SELECT village, period, slug, title, recipients, CAST(amount AS NUMERIC) AS amount, scheme, kind
FROM {LIST_TOTALS}
"""  # noqa: S608
# The placeholders are columns of the table of corrections, and are replaced by their headings in the export's
# language: 项目 is the item, 原来 the old value, 现在 the new one, 原因 the reason, 村标识 the village and
# 序号 the serial number.
_CHANGES = """
SELECT v.village, c.{项目} AS item, v.period, v.slug, v.row_id, v.version, v.since AS date, v.change, v.field,
  c.{原来} AS old, c.{现在} AS new,
  CAST(CASE WHEN v.is_numeric THEN nullif(c.{原来}, '') END AS NUMERIC) AS old_number,
  CAST(CASE WHEN v.is_numeric THEN nullif(c.{现在}, '') END AS NUMERIC) AS new_number,
  c.{原因} AS reason
FROM row_versions AS v JOIN corrections AS c ON (c.{村标识}, c.{序号}) = (v.village, v.correction)
"""


def quoted(name: str) -> str:
    """Return the name of a table or column as an SQL identifier."""
    return '"' + name.replace('"', '""') + '"'


def view_statements(tables: Sequence[ExportTable]) -> Iterator[str]:
    """Yield the statements that create the views over ``tables``, and the index that the views need."""
    yield f'CREATE INDEX "current rows" ON {ROW_VERSIONS} (village, source, period, slug, position)'
    by_part = {(table.item, table.part): table for table in tables}
    queries = {view.name: _query(view, by_part.get((view.item, view.part))) for view in _VIEWS}
    corrections = next(table for table in tables if table.name == CORRECTIONS)
    headings = {column.original: column.name for column in corrections.columns}
    queries |= {"subsidy_lists": _SUBSIDY_LISTS, "changes": _CHANGES.format_map(headings)}
    taken = {table.name for table in tables}
    for name, query in queries.items():
        free_name = f"{name} view" if name in taken else name
        yield f"CREATE VIEW {quoted(free_name)} AS\n{query.strip()}"


def _query(view: _View, table: ExportTable | None) -> str:
    """Return a view's query. A county without the table gets an empty view, so that queries still run."""
    kinds = ("kind", "standard_category") if view.item == LEDGER else ()
    if table is None:
        names = (*_PLACE, *view.columns, *kinds, "row_id")
        return "SELECT " + ", ".join(f"NULL AS {quoted(name)}" for name in names) + " WHERE 0"
    key = ", ".join(f"t.{name}" for name in table.key)
    same_row = f"x.source = '{table.name}' AND (x.village, x.period, x.slug, x.position) = ({key})"
    cells = {name: _cell(table, wanted) for name, wanted in {**_PLACE, **view.columns}.items()}
    cells |= {name: f"x.{name}" for name in kinds}
    cells["row_id"] = f"(SELECT x.row_id FROM {ROW_VERSIONS} AS x WHERE {same_row})"  # noqa: S608
    selected = ",\n  ".join(f"{cell} AS {quoted(name)}" for name, cell in cells.items())
    query = f"SELECT\n  {selected}\nFROM {quoted(table.name)} AS t"
    if view.item in (LEDGER, SUBSIDIES):
        query += f"\nJOIN {ROW_KINDS} AS x ON {same_row}"
    return query


def _cell(table: ExportTable, wanted: str) -> str:
    """Return the expression for the column with the role or name ``wanted``; NULL if there is none."""
    column = next((column for column in table.columns if wanted in (column.role, column.original)), None)
    if column is None:
        return "NULL"
    cell = f"t.{quoted(column.name)}"
    return f"CAST({cell} AS NUMERIC)" if column.kind == NUMBER else cell

"""The ordinary ways in which spreadsheets and people save a table."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Container
from datetime import date
from decimal import Decimal
from random import Random

from generator.core.values.item import Field, TableSchema

WAYS = (
    *("encoding", "separator", "blank rows", "blank columns", "spaces", "title", "signatures", "order"),
    *("aliases", "units", "dates", "amounts", "lost zeros", "total", "absent columns"),
)
_DATES = ("{0.year}/{0.month}/{0.day}", "{0.year}年{0.month}月{0.day}日", "{0:%Y.%m.%d}", "{0:%Y%m%d}")
_SIGNATURES = (["制表人：报账员", "审核：村务监督委员会"], ["村民委员会（盖章）"], ["制表人", "报账员"])


def saved(content: bytes, schema: TableSchema, title: str, ways: Container[str], random: Random) -> bytes:
    """Return a canonical table saved in all of ``ways``."""
    names, *rows = csv.reader(io.StringIO(content.decode("utf-8-sig"), newline=""))
    columns = {name: [row[at] for row in rows] for at, name in enumerate(names)}
    if "absent columns" in ways:
        columns = {name: cells for name, cells in columns.items() if any(cells)}
    if "total" in ways and not schema.rows.has_totals:
        _add_total(columns, schema)
    fields = list(map(schema.field_named, columns))
    table = [
        [_heading(field, schema, ways, random), *(_cell(x, field, ways, random) for x in columns[field.name])]
        for field in fields
    ]
    if "order" in ways:
        random.shuffle(table)
    if "blank columns" in ways:
        table.insert(random.randint(0, len(table)), [""] * len(table[0]))
    lines = [[f" {x} " if "spaces" in ways else x for x in row] for row in zip(*table, strict=True)]
    if "title" in ways:
        lines[:0] = [[title], ["单位：元"]]
    if "signatures" in ways:
        lines.append(random.choice(_SIGNATURES))
    if "blank rows" in ways:
        lines.insert(random.randint(0, len(lines)), [])
        lines.append([])
    text = io.StringIO(newline="")
    writer = csv.writer(text, delimiter=random.choice("\t;") if "separator" in ways else ",")
    writer.writerows(line + [""] * (len(table) - len(line)) for line in lines)
    return text.getvalue().encode(random.choice(("gb18030", "utf-16")) if "encoding" in ways else "utf-8-sig")


def _add_total(columns: dict[str, list[str]], schema: TableSchema) -> None:
    for at, (name, cells) in enumerate(columns.items()):
        field = schema.field_named(name)
        is_summed = field.is_numeric and field.unit == "元" and field.role not in ("standard", "balance")
        total = str(sum(Decimal(cell or 0) for cell in cells)) if is_summed and not field.is_derived else ""
        cells.append(total if at else "合计")


def _heading(field: Field, schema: TableSchema, ways: Container[str], random: Random) -> str:
    others = {word for other in schema.fields if other is not field for word in (other.name, *other.aliases)}
    aliases = [alias for alias in field.aliases if alias not in others and "(" not in alias]
    # A column of means of payment does not name books.
    aliases = [alias for alias in aliases if field.role != "account" or not alias.endswith("方式")]
    name = random.choice(aliases) if aliases and "aliases" in ways else field.name
    return f"{name}（{field.unit}）" if field.unit and "units" in ways else name


def _cell(text: str, field: Field, ways: Container[str], random: Random) -> str:
    if "dates" in ways and re.fullmatch(r"\d{4}-\d\d-\d\d", text):
        return random.choice(_DATES if field.type == "date" else _DATES[:1]).format(date.fromisoformat(text))
    if "dates" in ways and re.fullmatch(r"20\d\d-(0[1-9]|1[012])", text):
        return f"{date.fromisoformat(text + '-01'):%b-%y}"
    if "amounts" in ways and field.type == "number" and re.fullmatch(r"-?[\d.]+", text):
        number = Decimal(text)
        forms = (f"{number:,.2f}", f"￥{number:.2f}") if field.unit == "元" else ()
        return random.choice((f"{number.normalize():f}", *forms))
    if "lost zeros" in ways and field.name in ("序号", "编号") and text.isdecimal():
        return str(int(text))
    return text

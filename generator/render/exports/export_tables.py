"""Defines the tables of an export, with their columns, keys and references.

The export's own columns are defined under their Chinese headings, which ``Names`` translates for an English
export. The keys are made of 村标识 or 标识 (the village's slug), 项目 (item), 期间 (period), 分表 (the file's
slug), 行号 (line) and 序号 (serial number).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language import N_, _, translate_message, translate_term
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.names import Names, names_in
from generator.core.values.period import read_stem
from generator.read.formats.cells.amounts import MOST_DECIMALS

Cell = str | int | Decimal | date | None
Row = tuple[Cell, ...]
STRING = "string"
INTEGER = "integer"
NUMBER = "number"
DATE = "date"
_KINDS = (INTEGER, NUMBER, DATE)
VILLAGES = "villages"
TABLES = "tables"
PERIODS = "periods"
PUBLICATIONS = "publications"
CORRECTIONS = "corrections"
LOG = "log"
LOG_CHANGES = "log_changes"
ROW_VERSIONS = "row_versions"
ROW_KINDS = "row_kinds"
LIST_TOTALS = "list_totals"
# The items whose rows are listed in ROW_KINDS.
LEDGER = "finance"
SUBSIDIES = "subsidy_totals"
_SLUG = "村标识"
# The suffix for a record's column that has the same name as a column that the export adds.
_CLASH_SUFFIX = "（表内）"
_ENGLISH_CLASH_SUFFIX = "_in_table"


@dataclass(frozen=True, slots=True)
class ExportColumn:
    """One column of an exported table."""

    # The heading in the export's language.
    name: str
    kind: str = STRING
    unit: str = ""
    # A number's decimal places.
    places: int | None = None
    note: str = ""
    role: str = ""
    # The untranslated name, as this module or the item's schema spells it.
    original: str = ""


@dataclass(frozen=True, slots=True)
class ExportTable:
    """One table of an export."""

    name: str
    title: str
    columns: tuple[ExportColumn, ...]
    # The primary key, which is never empty.
    key: tuple[str, ...]
    # The foreign keys, as (column, other table, column of that table).
    refers: tuple[tuple[str, str, str], ...] = ()
    item: str = ""
    part: str = ""
    # The names of the item's columns and choices in the export's language.
    names: Names = field(default_factory=Names, compare=False)


# The table of each item and part. The part of a file's own rows is "".
ItemTables = Mapping[tuple[str, str], ExportTable]
_OF_VILLAGE = (
    ExportColumn(_SLUG, note=N_("The village's fixed address on the website; it never changes")),
    ExportColumn(
        "村代码",
        note=N_(
            "Administrative division code, 12 digits; "
            "a merged village may keep the code of an old one, so it is not a primary key"
        ),
    ),
    ExportColumn("村名"),
)
_TO_VILLAGE = ((_SLUG, VILLAGES, "标识"),)
_OF_RECORD = (
    *_OF_VILLAGE,
    ExportColumn("期间"),
    ExportColumn("分表", note=N_("Where one period has several tables, the code after -- in the file name")),
    ExportColumn("行号", INTEGER, note=N_("Row number in the file; for documents, the article number")),
)
# A line number cannot be the key: one line of a file may give several rows, and a computed total has no line
# of its own.
POSITION = ExportColumn(
    "表内次序", INTEGER, note=N_("The row's position in its table; one line of a file may give several rows")
)


def fixed_tables(language: str = "") -> tuple[ExportTable, ...]:
    """Return the tables that every export has, whatever a county discloses, with headings in ``language``."""
    names = names_in(language)
    return tuple(_named(table, names) for table in _fixed_tables())


def _named(table: ExportTable, names: Names) -> ExportTable:
    """Return a table that has only the export's own columns, with ``names`` for its headings and keys."""
    columns = tuple(
        replace(
            column, name=names.column(column.name), note=translate_message(column.note), original=column.name
        )
        for column in table.columns
    )
    refers = tuple(
        (names.column(column), other, names.column(target)) for column, other, target in table.refers
    )
    return replace(table, columns=columns, key=tuple(names.columns(table.key)), refers=refers, names=names)


def _fixed_tables() -> tuple[ExportTable, ...]:
    of_period = (*_OF_VILLAGE, ExportColumn("项目"), ExportColumn("期间"), ExportColumn("分表"))
    return (
        ExportTable(
            VILLAGES,
            _("Village"),
            (
                *(ExportColumn(name) for name in ("标识", "代码", "村名", "类别", "乡镇", "曾用代码")),
                *(ExportColumn(name, DATE) for name in ("起", "止")),
                ExportColumn("后继"),
            ),
            ("标识",),
        ),
        ExportTable(
            TABLES,
            _("Notes on the tables"),
            tuple(map(ExportColumn, ("表", "名称", "项目", "部分", "说明"))),
            ("表",),
        ),
        ExportTable(
            PERIODS,
            _("Periods"),
            (
                *of_period,
                ExportColumn("名称"),
                *(ExportColumn(name, DATE) for name in ("起", "止")),
                ExportColumn("状态", note=N_("Content of tables awaiting correction is not exported")),
                ExportColumn("行数", INTEGER),
                ExportColumn("文件", note=N_("As in the publication log; the file may have another name")),
                *(ExportColumn(name) for name in ("校验值", "网页")),
            ),
            (_SLUG, "项目", "期间", "分表"),
            _TO_VILLAGE,
        ),
        ExportTable(
            PUBLICATIONS,
            _("Disclosure register"),
            (
                *of_period,
                ExportColumn("行号", INTEGER),
                ExportColumn("次", INTEGER),
                *(ExportColumn(name) for name in ("类型", "编制", "审核")),
                *(ExportColumn(name, DATE) for name in ("审核日", "张贴起", "张贴止")),
                *(ExportColumn(name) for name in ("地点", "备注")),
            ),
            (_SLUG, "行号"),
            _TO_VILLAGE,
        ),
        ExportTable(
            CORRECTIONS,
            _("Corrections log"),
            (
                *of_period,
                ExportColumn("序号", INTEGER),
                ExportColumn("更正日", DATE),
                *(ExportColumn(name) for name in ("种类", "角色", "审核", "原因", "版本", "文件", "部分")),
                ExportColumn("行号", INTEGER),
                *(ExportColumn(name) for name in ("变化", "列", "原来", "现在")),
                ExportColumn("已发布", INTEGER),
            ),
            (_SLUG, "序号"),
            _TO_VILLAGE,
        ),
        ExportTable(
            LOG,
            _("Disclosure log"),
            (
                ExportColumn("序号", INTEGER),
                *(ExportColumn(name) for name in ("类别", "时间")),
                ExportColumn("判断日", DATE),
                *(ExportColumn(name) for name in ("程序版本", "网站", "上一条", "校验值", "清除记录")),
            ),
            ("序号",),
        ),
        ExportTable(
            LOG_CHANGES,
            _("Changes recorded in the publication log"),
            (ExportColumn("序号", INTEGER), ExportColumn("文件"), ExportColumn("校验值")),
            ("序号", "文件"),
            (("序号", LOG, "序号"),),
        ),
        *_tables_behind_views(),
    )


def _tables_behind_views() -> tuple[ExportTable, ...]:
    to_village = (("village", VILLAGES, "标识"),)
    record = ("village", "period", "slug")
    versions = (
        ExportColumn("village"),
        ExportColumn("number", INTEGER),
        *map(ExportColumn, ("row_id", "source", "period", "slug")),
        ExportColumn("line", INTEGER),
        ExportColumn("version", INTEGER),
        ExportColumn("since", DATE),
        *map(ExportColumn, ("change", "field", "value")),
        ExportColumn("is_numeric", INTEGER),
        ExportColumn("correction", INTEGER),
        ExportColumn("position", INTEGER),
    )
    kinds = (
        *map(ExportColumn, (*record, "source")),
        ExportColumn("line", INTEGER),
        *map(ExportColumn, ("kind", "standard_category")),
        ExportColumn("position", INTEGER),
    )
    totals = (
        *map(ExportColumn, (*record, "title")),
        ExportColumn("recipients", INTEGER),
        ExportColumn("amount", NUMBER),
        *map(ExportColumn, ("scheme", "kind")),
    )
    return (
        ExportTable(
            ROW_VERSIONS, _("Versions of corrected rows"), versions, ("village", "number"), to_village
        ),
        ExportTable(
            ROW_KINDS, _("Rows that can be added up"), kinds, (*record, "source", "position"), to_village
        ),
        ExportTable(LIST_TOTALS, _("Totals of subsidy lists"), totals, record, to_village),
    )


def period_and_slug(file_stem: str) -> tuple[str, str]:
    """Return the period and the slug that a record's file name states."""
    try:
        period, slug = read_stem(file_stem)
    except ValueError:
        return file_stem, ""
    return period.text, slug


def item_tables(catalogue: Catalogue, language: str = "") -> dict[tuple[str, str], ExportTable]:
    """Return by item and part ("" for the file's own rows) one table for all versions of the item.

    Items that list persons have none.
    """
    taken = {table.name for table in _fixed_tables()}
    tables: dict[tuple[str, str], ExportTable] = {}
    for name, versions in catalogue.versions.items():
        if any(item.is_private for item in versions):
            continue
        table_name = _free_name(name, taken)
        newest_first = versions[::-1]
        parts = dict.fromkeys(part for item in newest_first for part in item.parts)
        for number, part in enumerate(("", *parts)):
            schemas = [item.parts.get(part) if part else item.schema for item in newest_first]
            table = _table(newest_first[0], part, list(filter(None, schemas)), language)
            own_name = _free_name(f"{table_name}_{number}", taken) if part else table_name
            taken.add(own_name)
            tables[name, part] = replace(table, name=own_name)
    return tables


def _free_name(name: str, taken: set[str]) -> str:
    if name.startswith("sqlite_"):  # SQLite reserves these names.
        name = f"item_{name}"
    while name in taken:
        name += "_item"
    return name


def _table(item: DisclosureItem, part: str, schemas: Sequence[TableSchema], language: str) -> ExportTable:
    title = translate_term(item.title)
    if part:
        title = f"{title} {translate_term(schemas[0].title or part)}".strip()
    key = (_SLUG, "期间", "分表", POSITION.name)
    without_fields = ExportTable(
        name=item.name,
        title=title,
        columns=(*_OF_RECORD, POSITION),
        key=key,
        refers=_TO_VILLAGE,
        item=item.name,
        part=part,
    )
    table = _named(without_fields, names_in(language))
    names = names_in(language, _with_all_fields(schemas))
    *place, position = table.columns
    columns = _with_free_names(_merged_columns(schemas), table.columns, names)
    return replace(table, columns=(*place, *columns, position), names=names)


def _with_all_fields(schemas: Sequence[TableSchema]) -> TableSchema:
    """Return a schema with the newest definition of each field of ``schemas``, whose first is the newest."""
    newest: dict[str, Field] = {}
    for schema in schemas:
        for definition in schema.fields:
            newest.setdefault(definition.name, definition)
    return TableSchema(tuple(newest.values()))


def _merged_columns(schemas: Sequence[TableSchema]) -> Iterable[ExportColumn]:
    columns: dict[str, ExportColumn] = {}
    for schema in schemas:
        for column in map(_column, schema.fields):
            newest = columns.setdefault(column.name, column)
            if (newest.kind, newest.unit) != (column.kind, column.unit):
                # The type or unit differs between versions: export text, so that it is not summed.
                columns[column.name] = replace(newest, kind=STRING, unit="", places=None)
            elif newest.places != column.places:
                columns[column.name] = replace(newest, places=None)
    return columns.values()


def _with_free_names(
    columns: Iterable[ExportColumn], others: Iterable[ExportColumn], names: Names
) -> Iterator[ExportColumn]:
    """Yield a record's columns under their ``names``, with a suffix if a name is taken."""
    suffix = _ENGLISH_CLASH_SUFFIX if names.is_english else _CLASH_SUFFIX
    # SQLite ignores the case of names.
    taken = {column.name.lower() for column in others}
    for column in columns:
        name = names.column(column.original)
        while name.lower() in taken:
            name += suffix
        taken.add(name.lower())
        yield replace(column, name=name)


def _column(definition: Field) -> ExportColumn:
    kind = definition.type if definition.type in _KINDS else STRING
    if definition.has_foreign_numbers:
        kind = NUMBER
    decimals = None
    if kind == NUMBER and definition.step is not None:
        decimals = max(0, -int(definition.step.as_tuple().exponent))
        if definition.may_be_finer:
            decimals = MOST_DECIMALS
    note = translate_term(definition.description)
    return ExportColumn(
        definition.name, kind, definition.unit, decimals, note, definition.role, original=definition.name
    )


def columns_by_field(table: ExportTable) -> Mapping[str, ExportColumn]:
    """Return the columns of a record's table that come from its schema, by their name there."""
    field_columns = table.columns[len(_OF_RECORD) : -1]
    return {column.original: column for column in field_columns}

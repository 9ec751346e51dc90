"""Compares two versions of one record file, table by table and row by row.

A "document" is a record that is not one table, such as an election or village rules. Each of its lists is a
table, called a "part". Its single fields become one more table of names and values, called "facts". A list of
persons is compared only by such facts: its row count, its totals and its checksum. A "refusal" is the reason
why two versions cannot be compared.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.manual_changes import ManualChanges, find_manual_changes
from generator.compare.changes.rows.running_numbers import has_running_number
from generator.compare.changes.rows.table_diff import RowAt, TableDiff, compare_tables
from generator.compare.changes.rows.text_table import (
    EMPTY,
    ZERO,
    CompareProblem,
    Row,
    TextTable,
    are_readable,
    cell_number,
    parse_text_table,
    table_of,
)
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlProblem, YamlText
from generator.core.language import N_, WORDING, _, translate_message, translate_term
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.list_commitment import COUNTED_UNITS
from generator.core.values.resource import MAPPING_FILE
from generator.core.values.size_limits import oversized_finding
from generator.privacy.extractors.titles import table_titles
from generator.read.documents.document_file import known_values, typed_document
from generator.read.documents.document_keys import leaves
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, format_of
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.yaml_table import YamlTable, read_yaml_table, yaml_table
from generator.read.mapping_versions import (
    mappings_of,
)
from generator.read.record_path import RecordPath
from generator.read.registers.commitment_file import read_commitment, with_schema_names
from generator.read.tables.canonical_form import looks_canonical
from generator.read.tables.csv_file import decode_csv, saved_table

# The tables in one version of a file. The key is the name of a document's list, or "" for the main table.
Tables = Mapping[str, TextTable]
# The label for the checksum of a list of persons, which changes whenever any cell of the list does.
LIST_DIGEST = N_("Checksum of list")
LIST_COUNT = N_("Households (people)")
LIST_TOTAL = N_("{name} in total")
_DIGEST_DIGITS = 12


@dataclass(frozen=True, slots=True)
class TableChange:
    """The changes of one table."""

    # "" for a file that is a table, or else the name of a list in a document.
    part: str
    schema: TableSchema
    # All changes, including those of derived cells.
    difference: TableDiff
    # Only the changes that were made by hand.
    entered: ManualChanges
    # The later version of the table, including its unchanged rows.
    after: TextTable = field(default=EMPTY, repr=False)
    # Whether the rows are the count, totals and checksum of a list of persons, and not the list's own rows.
    is_list_summary: bool = False
    # The titles of both versions, which may tie a name in any row to an illness or to welfare.
    titles: tuple[str, ...] = field(default=(), repr=False)

    @property
    def is_of_fields(self) -> bool:
        """Return whether each row is a name and a value, such as a top-level field of a document."""
        return not (self.part or self.schema.fields) and bool(self.difference.key)

    @property
    def name_column(self) -> str:
        """Return the name of the column that holds each row's description or label; "" if there is none."""
        columns = (self.schema.name_of(role) for role in ("lead", "label"))
        return next((name for name in columns if name and name in self.difference.columns.names), "")

    def name_of(self, row: RowAt) -> str:
        """Return a row's description or label; "" if it has none."""
        return row.cells[self.difference.columns.names.index(self.name_column)] if self.name_column else ""

    @property
    def is_replaced(self) -> bool:
        """Return whether the whole table was replaced: several rows differ, and no old row remains.

        This is never true of a table inside a YAML document, or of a table without a key.
        """
        rows = self.difference
        is_whole_file = bool(rows.key and self.schema.fields) and not self.part
        # At least one row was added and one removed, and more than one of either.
        has_several = len(rows.added) * len(rows.removed) > 1
        return is_whole_file and has_several and not (rows.changed or rows.unchanged)


@dataclass(frozen=True, slots=True)
class FileChanges:
    """A file's changed tables, or the reason why it could not be compared.

    ``unread`` names the unreadable version ("before", "after" or ""); the other may be valid.
    """

    tables: tuple[TableChange, ...] = ()
    refusal: CompareProblem | None = None
    unread: str = ""

    def __bool__(self) -> bool:
        return bool(self.tables or self.refusal)


# The result for a version whose content is not in this git clone, or is too large to read.
NOT_IN_CLONE = CompareProblem(N_("This clone lacks the content of this version, or the file is too large"))
MISSING = FileChanges(refusal=NOT_IN_CLONE, unread="after")


def compare_versions(
    before: bytes | None,
    after: bytes | None,
    subject: RecordPath,
    former: str = "",
    earlier: RecordPath | None = None,
) -> FileChanges:
    """Return the changes between two versions of a file. A version is None if the file did not exist.

    Encoding, line endings, quoting and the order of rows and columns make no difference. For a list of
    persons, only the row count and the sums are compared. ``former`` is the file's previous path.
    ``earlier`` is the subject with the old version's mappings, if those may differ.
    """
    old = tables_by_part(before, (earlier or subject).saved_as(former))
    return compare_read(old, tables_by_part(after, subject, old), subject)


def wrong_total(before: bytes | None, after: bytes | None, subject: RecordPath) -> FileChanges:
    """Report a wrong total as the ``refusal``, if the two versions do not have the same wrong totals.

    The row diff would miss this, because it ignores total rows. Only public tables are examined.
    """
    if not (before and after):
        return FileChanges()
    old, new = (
        {finding.message: finding.place.line for finding in _wrong_totals(content, subject)}
        for content in (before, after)
    )
    if old.keys() == new.keys():
        return FileChanges()
    return FileChanges(
        refusal=CompareProblem(*min((new or old).items())), unread="after" if new else "before"
    )


def fixed_totals(before: bytes | None, after: bytes | None, subject: RecordPath) -> list[Decimal]:
    """Return by how much each total was wrong in ``before``, if it is right in ``after``."""
    old, new = (
        [str(finding.facts["gap"]) for finding in _wrong_totals(content, subject)]
        for content in (before, after)
    )
    # A "gap" is the difference between a written total and the sum of its rows, such as "1,200.00".
    return [Decimal(gap.replace(",", "")) for gap in old if gap not in new]


def _wrong_totals(content: bytes | None, subject: RecordPath) -> list[Finding]:
    if not (content and subject.item) or _is_of_facts(subject):
        return []
    saved = saved_table(content, subject.schema, subject.path, mappings_of(subject))
    return [finding for finding in saved.findings if finding.code == "total-wrong"] if saved else []


def compare_read(
    old: Tables | CompareProblem, new: Tables | CompareProblem, subject: RecordPath
) -> FileChanges:
    """Do what ``compare_versions`` does, for versions that are already parsed."""
    if isinstance(old, CompareProblem):
        return FileChanges(refusal=old, unread="before")
    if isinstance(new, CompareProblem):
        return FileChanges(refusal=new, unread="after")
    is_list = subject.item is not None and subject.item.is_private
    changes = []
    for part, schema in _schemas(old, new, subject).items():
        earlier = old.get(part, EMPTY)
        later = new.get(part, EMPTY)
        if format_of(subject.path) in ("md", "txt"):
            earlier = _wrapped_like(earlier, later)
        item = subject.item if not part else None
        difference = compare_tables(earlier, later, schema, is_running=has_running_number(schema, item))
        if isinstance(difference, CompareProblem):
            return FileChanges(refusal=difference)
        if difference:
            entered = find_manual_changes(difference, earlier, later, schema, item)
            titles = _titles(subject, old, new)
            changes.append(
                TableChange(
                    part=part,
                    schema=schema,
                    difference=difference,
                    entered=entered,
                    after=later,
                    is_list_summary=is_list,
                    titles=titles,
                )
            )
    return FileChanges(tuple(changes))


def _titles(subject: RecordPath, old: Tables, new: Tables) -> tuple[str, ...]:
    of_versions = (title for table in (*old.values(), *new.values()) for title in table.titles)
    return tuple(dict.fromkeys((*table_titles(subject.path), *of_versions)))


def _wrapped_like(earlier: TextTable, later: TextTable) -> TextTable:
    """Return ``earlier`` with the line breaks of ``later``, so that re-wrapping a text is not a change."""
    cells = {cell for row in later.rows() for cell in row}
    wrapped = {"".join(cell.split()): cell for row in later.rows() for cell in row}
    rows = []
    for row in earlier.rows():
        rows.append(
            tuple(cell if cell in cells else wrapped.get("".join(cell.split()), cell) for cell in row)
        )
    return TextTable(earlier.columns, rows, earlier.lines)


def _schemas(
    old: Mapping[str, TextTable], new: Mapping[str, TextTable], subject: RecordPath
) -> dict[str, TableSchema]:
    """Return the schema of each table to compare, in the order in which the item declares the tables."""
    present = dict.fromkeys((*new, *old))
    if _is_of_facts(subject):
        head, _content = _fact_columns()
        parts = subject.item.parts if subject.item is not None else {}
        schemas = {"": TableSchema((), (head,)), **parts}
        return {part: schemas.get(part, TableSchema(())) for part in (*schemas, *present) if part in present}
    return dict.fromkeys(present, subject.schema)


def _is_of_facts(subject: RecordPath) -> bool:
    """Return whether a file is compared as names and values: a document, or a private list's summary."""
    if subject.item is not None and (subject.item.is_private or subject.item.is_document):
        return True
    return not is_table(subject)


def is_table(subject: RecordPath) -> bool:
    """Return whether a file has rows: a CSV file other than a document, or a public table in YAML."""
    item = subject.item
    if item is None:
        return format_of(subject.path) == "csv"
    return not item.is_document and format_of(subject.path) in item.formats


def tables_by_part(
    content: bytes | None, subject: RecordPath, near: Tables | CompareProblem | None = None
) -> Tables | CompareProblem:
    """Parse one version of a file into tables: the main one under "", and a document's lists by name.

    The result is empty if ``content`` is None, and a CompareProblem if it is unreadable. A document's
    top-level fields, and the public totals of a list of persons, each become a table of names and values.
    ``near`` is another parsed version, which speeds up parsing this one.
    """
    if content is None:
        return {}
    if oversized := oversized_finding(subject.path, len(content)):
        return CompareProblem(oversized.message)
    if subject.path.endswith(COMMITMENT_SUFFIX):
        commitment = read_commitment(content, subject.path)
        if isinstance(commitment, Finding):
            return CompareProblem(commitment.message, commitment.place.line)
        if subject.item is not None:
            commitment = with_schema_names(commitment, subject.item.schema)
        return {"": _facts_table(_list_facts(commitment.rows, commitment.totals, commitment.root))}
    text = decode_csv(content, subject.path)
    if isinstance(text, Finding):
        return CompareProblem(text.message, text.place.line)
    is_list = subject.item is not None and subject.item.is_private
    if not is_table(subject):
        return {} if is_list else _document(text, content, subject)
    source = yaml_table(text)
    if source is not None:
        text = source.csv_text([column.name for column in subject.schema.columns_of(())])
    elif format_of(subject.path) == "yaml" and not looks_canonical(text, subject.schema):
        problems = read_yaml_table(text)
        assert not isinstance(problems, YamlTable)
        # The lines of a broken YAML file are not rows, and may have keys that are never published.
        if saved_table(content, subject.schema, subject.path, mappings_of(subject)) is None:
            return _yaml_refusal(problems[0])
    near_table = EMPTY if near is None or isinstance(near, CompareProblem) else near.get("", EMPTY)
    is_plain = looks_canonical(text, subject.schema)
    table = None if is_plain else respelt_table(content, subject.schema, subject.path, mappings_of(subject))
    if table is None:
        table = parse_text_table(text, near_table) if source is None else _yaml_rows(source, subject.schema)
    if isinstance(table, CompareProblem):
        return table
    if is_list:
        return {"": _facts_table(_list_facts(len(table), _sums(table, subject.schema)))}
    if not is_plain or subject.schema.rows.label_field:
        table = _with_public_accounts(table, subject.schema)
    table = _known_columns(table, subject.schema)
    if isinstance(table, CompareProblem):
        return table
    titles = table_titles(subject.stored_as or subject.path, "" if is_plain else text)
    return {"": replace(table, titles=titles) if titles else table}


def _yaml_rows(source: YamlTable, schema: TableSchema) -> TextTable:
    """Return a YAML table as it is written, with the line of each entry."""
    keys = source.keys or tuple(column.name for column in schema.columns_of(()))
    rows = [tuple(entry.get(key, "") for key in keys) for entry in source.entries]
    lines = list(map(source.entry_line, range(len(rows))))
    return TextTable(keys, rows, lines)


def _yaml_refusal(problem: YamlProblem) -> CompareProblem:
    message = translate_message(WORDING[problem.code].message)
    return CompareProblem(message.format_map(problem.facts), problem.line)


def _with_public_accounts(table: TextTable, schema: TableSchema) -> TextTable:
    """Return a table without private sub-accounts, which a file that is compared as written still has."""
    from generator.read.grids.account_words import public_column

    field = schema.account_field
    if field is None:
        return table
    known = Vocabulary(schema)
    written = list(map(tuple, table.rows()))
    public_columns = {}
    for position, name in enumerate(table.columns):
        if known.field_called(name) == schema.field_named(field.name):
            cells = [row[position] if position < len(row) else "" for row in written]
            public_columns[position] = public_column(name, cells, field)
    rows = []
    for index, row in enumerate(written):
        cells = list(row)
        for position, column in public_columns.items():
            if position < len(cells):
                cells[position] = column[index]
        rows.append(tuple(cells))
    return table if rows == written else TextTable(table.columns, rows, table.lines)


def _known_columns(table: TextTable, schema: TableSchema) -> TextTable | CompareProblem:
    """Return ``table`` without the columns unknown to the schema, because they are never published.

    Reading normally removes them, but a file with errors is compared as written and still has them.

    If no column is known, return a CompareProblem. A schema without fields keeps all columns.
    """
    if not schema.fields or {field.name for field in schema.fields}.issuperset(table.columns):
        return table
    known = Vocabulary(schema)
    kept = [
        index for index, name in enumerate(table.columns) if known.field_called(name) or known.is_amount(name)
    ]
    if not kept:
        return CompareProblem(_("This file is not a filled-in record"), 1)
    rows = [tuple(row[index] for index in kept) for row in table.rows()]
    return TextTable(tuple(table.columns[index] for index in kept), rows, table.lines)


def respelt_table(
    content: bytes, schema: TableSchema, path: str, mappings: Sequence[ColumnMapping] = ()
) -> TextTable | CompareProblem | None:
    """Return a file's table in the schema's standard headings and spellings, keeping its line numbers.

    None means that the file is to be compared as written: it is standard already, or cannot be converted.
    """
    saved = saved_table(content, schema, path, mappings) if schema.fields else None
    if saved is None or saved.is_canonical:
        return None
    return TextTable(tuple(saved.columns), list(zip(*saved.columns.values(), strict=True)), saved.lines)


def _fact_columns() -> tuple[str, str]:
    return _("Field"), _("Content")


def _facts_table(rows: list[Row]) -> TextTable:
    # These (name, value) rows do not correspond to lines of the file, so their line number is 0.
    return TextTable(_fact_columns(), rows, [0] * len(rows))


def list_total_title(name: str) -> str:
    """Return the label for the total of column ``name`` in the public summary of a list of persons."""
    return translate_message(LIST_TOTAL).format(name=translate_term(name))


def _list_facts(count: int, totals: Mapping[str, Decimal | str], root: str = "") -> list[Row]:
    """Return the public summary of a list of persons: its row count, its totals and its checksum."""
    facts: list[Row] = [(translate_message(LIST_COUNT), str(count))]
    facts += [(list_total_title(name), str(total)) for name, total in totals.items()]
    return [*facts, (translate_message(LIST_DIGEST), root[:_DIGEST_DIGITS])] if root else facts


def _sums(table: TextTable, schema: TableSchema) -> dict[str, Decimal | str]:
    sums: dict[str, Decimal | str] = {}
    for column in schema.fields:
        is_summed = column.is_numeric and (column.role == "amount" or column.unit in COUNTED_UNITS)
        if is_summed and column.name in table.columns:
            index = table.columns.index(column.name)
            cells = [row[index] for row in table.rows()]
            sums[column.name] = (
                sum(map(cell_number, cells), ZERO) if are_readable(*cells) else _("amount unknown")
            )
    return sums


def _in_full_form(document: YamlText, content: bytes, subject: RecordPath, item: DisclosureItem) -> YamlText:
    """Return a document with what its page shows, so that no correction quotes a key that was never shown."""
    # Imported late, because the commit of a ledger compares no documents.
    from generator.read.documents.full_form import full_form
    from generator.read.legacy.exact_keys import hides_unknown_keys

    full = full_form(document, item.schema, item.parts, subject.path)
    if (
        full.quoted_keys
        and subject.log
        and hides_unknown_keys(content, subject.path, ShownFiles(subject.log))
    ):
        return full_form(document, replace(item.schema, hides_unknown_keys=True), item.parts, subject.path)
    return full


def _document(text: str, stored: bytes, subject: RecordPath) -> dict[str, TextTable] | CompareProblem:
    """Convert a YAML document to tables, or return a CompareProblem if it is invalid or not a mapping.

    Each top-level list of mappings becomes a table under its own name. Every other non-empty field, even a
    list of plain values, becomes a (name, text) row of the table "".
    """
    path = subject.path
    item = subject.item
    document = typed_document(text, path, item.schema, item.parts) if item else read_yaml(text)
    if document.problems:
        return _yaml_refusal(document.problems[0])
    if item is not None and item.is_document:
        document = _in_full_form(document, stored, subject, item)
    value: object = document.value
    if not isinstance(value, dict):
        return CompareProblem(_("This file is not a filled-in record"), 1)
    if path.endswith(f"/{MAPPING_FILE}"):
        return {"": _facts_table(list(_settings(value, ())))}
    if item is not None and item.is_document:
        value = known_values(value, item.schema, item.parts)
    facts: list[Row] = []
    tables: dict[str, TextTable] = {}
    for name, content in value.items():
        if isinstance(content, list) and content and all(isinstance(row, dict) for row in content):
            columns = tuple(dict.fromkeys(key for row in content for key in row))
            if item is not None and name in item.parts:
                wanted = {*columns, *item.parts[name].primary_key}
                known = (column.name for column in item.parts[name].fields if column.name in wanted)
                columns = tuple(dict.fromkeys((*known, *columns)))
            tables[name] = table_of(
                columns, [[_text(row.get(column, "")) for column in columns] for row in content]
            )
        elif content not in ("", [], {}):
            facts.append((name, _text(content)))
    return {"": _facts_table(facts), **tables}


def _settings(value: object, keys: tuple[str, ...]) -> Iterator[Row]:
    """Yield each value of mappings.yaml under all its keys, so that no order of keys or headings matters."""
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from _settings(inner, (*keys, str(key)))
    elif isinstance(value, list) and any(isinstance(entry, dict) for entry in value):
        for number, entry in enumerate(value, 1):
            yield from _settings(entry, (*keys, str(number)))
    else:
        yield " / ".join(keys), "；".join(sorted(leaves(value)))


def _text(value: object) -> str:
    """Return a document's value as one text, with nested values flattened in order."""
    return "；".join(leaves(value))


def is_entered(changes: FileChanges) -> bool:
    """Return whether anything was changed by hand, and not only carried over from another period.

    A file that could not be compared counts as changed by hand.
    """
    if changes.refusal is not None:
        return True
    return any(table.entered or table.difference.columns.is_changed for table in changes.tables)


def effects_in(changes: FileChanges) -> list[BalanceChange]:
    """Return what the changes of a file did to its balances."""
    return [effect for table in changes.tables for effect in table.entered.effects]

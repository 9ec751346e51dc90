"""cunwu new: creates an empty data file for one village, item and period."""

from __future__ import annotations

import csv
import io
import shlex
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

import click

from generator.commands.arguments import (
    require_applicable,
    resolve_item,
    resolve_stem,
    resolve_village,
)
from generator.commands.common_options import root_option
from generator.commands.terminal import say
from generator.compare.changes.rows.running_numbers import has_running_number
from generator.core.config.catalogue.describe_field import form_comment
from generator.core.config.county_language import county_language
from generator.core.language import N_, _, translate_term
from generator.core.system.atomic_write import write_atomic
from generator.core.system.server_user import require_owner
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.manual_names import manual_columns, manual_names
from generator.core.values.period import Period
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county
from generator.read.folders.source_file import SourceFile
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.header_names import Vocabulary, digits_asked
from generator.read.formats.cells.text_file import TextProblem
from generator.read.formats.csv_text import format_csv
from generator.read.grids.accounts.account_columns import heading_of_accounts
from generator.read.grids.heading.split_tables import row_texts
from generator.read.stems.standing_files import stored_file
from generator.read.stems.village_files import list_files
from generator.read.tables.committed_grid import committed_tables
from generator.read.tables.csv_file import table_text
from generator.render.parts.page_language import page_names

_LEDGER_ROLES = ("date", "lead", "income", "expense")


@click.command()
@click.argument("village")
@click.argument("item")
@click.argument("period")
@click.option("--full", is_flag=True, help=N_("Include every column and field, not only the common ones"))
@root_option
def new(village: str, item: str, period: str, root: Path, full: bool = False) -> None:
    """Write a table's header, or a document's outline, at the record's path."""
    require_owner(root)
    config = current_config(root)
    found_village = resolve_village(walk_county(config), village)
    parsed_period, slug = resolve_stem(period)
    version = resolve_item(config.catalogue, item, parsed_period)
    require_applicable(version, found_village, parsed_period)
    base = config.settings.private_content if version.is_private else config.settings.content
    if base is None:
        raise click.UsageError(
            _(
                "“{item}” lists people; first ask the administrator to connect this computer "
                "to the private repository (private_content)"
            ).format(item=version.title)
        )
    path = stored_file(base / found_village.folder / version.name, period, *version.formats)
    if path.exists():
        raise click.UsageError(_("{path} already exists").format(path=path))
    files = list_files(found_village, config).files
    with county_language(root):
        form = blank_form(version) if full else short_form(version, files)
    if version.is_ledger:
        is_first = not _ledgers(version, files)
        form += _balance_rows(form, version.schema, parsed_period, is_first=is_first)
    write_atomic(path, form.encode())
    if version.is_private:
        words = ["cunwu", "import", "--display", str(path), "--village", found_village.slug]
        words += ["--item", version.name, "--period", parsed_period.text]
        if slug:
            words += ["--slug", slug]
        say(_("Created {path}; fill it in, then run {command}").format(path=path, command=shlex.join(words)))
        return
    say(_("Created {path}; fill it in, then run cunwu check").format(path=path))
    if version.is_ledger:
        say(
            _(
                "Enter the actual closing balance (passbook and cash) in the last row, so that missing "
                "or mistyped entries can be detected. If there is no balance column, use the income column"
            )
        )


def _balance_rows(header: str, schema: TableSchema, period: Period, *, is_first: bool) -> str:
    """Return empty rows for the closing balance and, in a first ledger, the opening balance.

    A ledger with a balance column needs neither.
    """
    fields = map(Vocabulary(schema).field_called, next(csv.reader(io.StringIO(header))))
    roles = [field.role if field else "" for field in fields]
    if "balance" in roles or "lead" not in roles:
        return ""
    if header.isascii():
        opening, closing = "Opening balance", "Closing balance"
    elif period.kind == "month":
        opening, closing = "上月结转", "月末结余"
    else:
        opening, closing = "期初余额", "期末结余"
    rows = [{"date": period.end.isoformat(), "lead": closing}]
    if is_first:
        rows.insert(0, {"date": period.start.isoformat(), "lead": opening})
    return format_csv([[cells.get(role, "") for role in roles] for cells in rows])


def _ledgers(item: DisclosureItem, files: Iterable[SourceFile]) -> list[SourceFile]:
    return [file for file in files if file.item == item.name]


def blank_form(item: DisclosureItem) -> str:
    """Return the header of a table, or the outline of a document with examples as comments.

    Like ``short_form``, it is in the current language.
    """
    if not item.is_document:
        return format_csv([_names(item.schema.columns_of(()), item.schema)])
    lines = [_title(item), *_blanks(item.schema.fields, item.schema)]
    for key, schema in zip(page_names().columns(item.parts), item.parts.values(), strict=True):
        lines += _blank_list(key, _blanks(schema.fields, schema))
    return "\n".join(lines) + "\n"


def short_form(item: DisclosureItem, files: Iterable[SourceFile] = ()) -> str:
    """Return a blank form without the columns that can be computed; ``files`` are the village's."""
    schema = item.schema
    if item.is_document:
        return "\n".join(_short_outline(item)) + "\n" if schema.short.ask else blank_form(item)
    if schema.rows.statement:
        # Only the totals of a statement are derived, so its form needs the column of amounts.
        return blank_form(item)
    keys = map(schema.field_named, schema.primary_key if has_running_number(schema, item) else ())
    # Only a plain row number can be left out. Other documents refer to a row by a number such as 2026-01.
    counted = [key.name for key in keys if key.is_numeric or digits_asked(key)]
    columns = schema.columns_of(manual_columns(item))
    fields = [field for field in columns if not field.is_derived and field.name not in counted]
    if not item.is_ledger:
        return format_csv([manual_names(fields, schema, item, page_names(schema))])
    least = []
    for field in fields:
        needs_value = field.is_required and not field.default
        if needs_value or field.role in _LEDGER_ROLES:
            least.append(field)
    ledgers = [file for file in _ledgers(item, files) if format_of(file.name) in item.formats]
    # Reuse the header of the village's latest ledger, if it has more columns than the minimum.
    latest = _heading(max(ledgers, key=lambda file: f"{file.stem}."), schema) if ledgers else []
    return format_csv([latest if len(latest) > len(least) else _names(least, schema)])


def _heading(file: SourceFile, schema: TableSchema) -> list[str]:
    """Return the headings of a table as its clerk wrote them, without that of attached receipts."""
    content = file.read()
    text = table_text(content) if isinstance(content, bytes) else ""
    vocabulary = Vocabulary(schema)
    try:
        grid, tables = committed_tables(text, vocabulary)
    except TextProblem:
        return []
    if heading := heading_of_accounts(grid, vocabulary):
        return list(heading.texts)
    labels = row_texts(grid, tables[0].heading.row)
    return [label.strip() for label in labels if vocabulary.field_called(label) in schema.filled_in]


def _short_outline(item: DisclosureItem) -> Iterator[str]:
    keys = dict(zip(item.parts, page_names().columns(item.parts), strict=True))
    yield _title(item)
    for name, schema in {"": item.schema, **item.parts}.items():
        fields = list(map(schema.field_named, schema.short.ask))
        if not name or schema.short.in_head:
            yield from _short_blanks(fields, schema, item)
        elif schema.short.ask == (schema.name_of("text"),):
            yield from (f"{keys[name]}:", f"  - {_empty_value(fields[0], schema)}")
        elif fields:
            yield from _blank_list(keys[name], _short_blanks(fields, schema, item))


def _short_blanks(fields: Sequence[Field], schema: TableSchema, item: DisclosureItem) -> list[str]:
    blanks = []
    for name, field in zip(manual_names(fields, schema, item, page_names(schema)), fields, strict=True):
        # Only a list of winners may lack votes, and it is not written in this form.
        may_lack = field.name in schema.short.may_lack and field.role != "votes"
        blanks.append(f"{name}: {_empty_value(field, schema, may_lack=may_lack)}")
    return blanks


def _title(item: DisclosureItem) -> str:
    title = translate_term(item.title)
    return _("# {title}: {question}").format(title=title, question=translate_term(item.question))


def _names(fields: Iterable[Field], schema: TableSchema) -> list[str]:
    return page_names(schema).columns(field.name for field in fields)


def _blank_list(name: str, blanks: Sequence[str]) -> list[str]:
    return [f"{name}:", f"  - {blanks[0]}", *(f"    {blank}" for blank in blanks[1:])]


def _blanks(fields: Sequence[Field], schema: TableSchema) -> list[str]:
    named = zip(_names(fields, schema), fields, strict=True)
    return [f"{name}: {_empty_value(field, schema)}" for name, field in named]


def _empty_value(field: Field, schema: TableSchema, *, may_lack: bool = False) -> str:
    return f'""  {form_comment(field, page_names(schema), may_lack=may_lack)}'.rstrip()

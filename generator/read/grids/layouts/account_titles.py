"""Takes a ledger's categories from the accounts (科目) that its rows name, and keeps persons out of them.

An account is *beside* the category if it has a column of its own. It is the *other side* if it is the contra
account (对方科目), against which the cash or bank entry was booked.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.core.config.catalogue.chart import TRANSFER, read_title
from generator.core.values.english_names import choice_in_english
from generator.core.values.item import Field
from generator.core.values.table import WrittenAccount
from generator.read.formats.cells.normalise_label import plain_heading
from generator.read.grids.account_words import (
    is_account_column,
    private_sub_accounts,
    public_lines,
    public_title,
    spelt_category,
)
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.heading_hints import COUNTER_ACCOUNT
from generator.read.grids.heading.header_rows import HeadingLabel, TableBlock
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.table_reading import TableReading


def read_account_titles(reading: TableReading) -> None:
    """Give each record that names an account the public part of that name as its category."""
    if labels := reading.schema.rows.label_field:
        reading.rows.records = list(_with_public_labels(reading.records, labels))
    field = reading.schema.chart_field
    if field is None:
        return
    columns = [_account_columns(reading, block, field) for block in reading.plan.blocks]
    has_accounts_beside = any(columns) or bool(reading.plan.other_accounts)
    headings = " ".join(plain_heading(label.text) for label in reading.table.heading.labels)
    among_accounts = is_account_column(headings, (record.cells[field.name] for record in reading.records))
    records = []
    for record in reading.records:
        if has_accounts_beside or record.cells[field.name]:
            records.append(
                _with_account(record, reading, columns[record.block], field, among_accounts=among_accounts)
            )
        else:
            records.append(record)
    reading.rows.records = records


def _with_public_labels(records: Sequence[Record], field: Field) -> Iterator[Record]:
    labels = [record.cells[field.name] for record in records]
    for record, label, public in zip(records, labels, public_lines(labels, field), strict=True):
        record.cells[field.name] = public
        yield record if public == label else replace(record, account=WrittenAccount(label, is_beside=False))


def _account_columns(reading: TableReading, block: TableBlock, field: Field) -> list[HeadingLabel]:
    """Return the columns beside the category that hold an account and its sub-accounts."""
    category = block.column_of(field.name)
    labels = []
    for label in reading.table.heading.labels:
        is_category = category is not None and label.column == category.index
        is_in_block = block.first <= label.column <= block.last
        if is_in_block and not is_category and COUNTER_ACCOUNT.fullmatch(plain_heading(label.text)):
            labels.append(label)
    # Beside 对方科目, a plain 科目 is the account of the book itself.
    return list(filter(_is_other_side, labels)) or labels


def _is_other_side(label: HeadingLabel) -> bool:
    return "对" in label.text


def _account_beside(
    record: Record, reading: TableReading, columns: Sequence[HeadingLabel]
) -> tuple[str, bool]:
    """Return the account that a sheet gives an entry, and whether it is known to be the other side."""
    if record.row in reading.plan.other_accounts:
        return reading.plan.other_accounts[record.row], True
    cells = reading.grid.rows[record.row]
    text = "-".join(filter(None, (cells[label.column].text.strip() for label in columns)))
    return text, any(map(_is_other_side, columns))


def _with_account(
    record: Record,
    reading: TableReading,
    columns: Sequence[HeadingLabel],
    field: Field,
    *,
    among_accounts: bool,
) -> Record:
    stated = record.cells[field.name]
    beside, is_other_side = _account_beside(record, reading, columns)
    if not stated and not beside:
        return record
    title = read_title(stated)
    names_own_book = title is not None and title.is_money and is_other_side
    if beside and (stated in ("", field.default) or names_own_book) and not record.is_opening:
        written = WrittenAccount(beside, is_beside=True, is_other_side=is_other_side)
        category = _standard_name(beside, field, is_other_side=is_other_side)
    elif beside and title and not is_other_side and not read_title(beside):
        written = WrittenAccount(stated, is_beside=False, detail=beside)
        category = public_title(written.in_full, field)
    else:
        written = WrittenAccount(stated, is_beside=False)
        category = public_title(stated, field, among_accounts=among_accounts)
        if category == stated:
            return record
    record.cells[field.name] = "" if category in reading.schema.rows.openings else category
    # A table without descriptions uses its accounts as descriptions too.
    lead = reading.schema.name_of("lead") or ""
    if record.cells.get(lead) == written.text:
        record.cells[lead] = public_title(written.text, field, among_accounts=True)
    return replace(record, account=written)


def _standard_name(text: str, field: Field, *, is_other_side: bool) -> str:
    """Return what a column of accounts may add to a record: a standard name, or ""."""
    title = read_title(text)
    if title is None:
        return spelt_category(text, field) or choice_in_english(text, field.words)
    if title.is_money:
        return TRANSFER if is_other_side else ""
    return public_title(text, field)


def note_cut_sub_accounts(reading: TableReading) -> Iterator[CellFinding]:
    """Yield one routine note if the table has sub-accounts that are not published."""
    field = reading.schema.account_field
    texts = {record.account.in_full for record in reading.records if record.account}
    if field is not None and any(private_sub_accounts(text, field) for text in texts):
        yield reading.reporter.finding("sub-account-cut")._replace(is_routine=True)

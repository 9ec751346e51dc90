"""Looks up the columns and values of a schema that the table reader treats specially, such as income."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field, TableSchema
from generator.core.values.per_village import per_village
from generator.read.formats.cells.header_names import digits_asked

# The default categories of an opening balance, for schemas that do not list their own.
_OPENING = frozenset({"期初", "上月结转"})
# The column in which a table of totals gives the round or instalment of a payment.
ROUND_COLUMN = "批次"
_NOT_ADDED = lazy_regex("标准|单价|比例|率$|年限|月数|年份|年度|[人户]均")


def is_ledger(schema: TableSchema) -> bool:
    """Return whether the schema describes a ledger: transactions with a running balance."""
    return schema.rows.accounts is not None


def reports_accounts(schema: TableSchema) -> bool:
    """Return whether a table reports the village's money, as a ledger of its accounts or as a statement."""
    return bool(schema.rows.statement) or (is_ledger(schema) and schema.name_of("account") is not None)


def account_columns(schema: TableSchema) -> tuple[str, ...]:
    """Return the columns that identify an account in a ledger. Each account has its own running balance."""
    return schema.rows.accounts or ()


def opening_words(schema: TableSchema) -> frozenset[str]:
    """Return the categories of a balance that is brought forward."""
    return frozenset(schema.rows.openings) or _OPENING


def opening_categories(schema: TableSchema) -> frozenset[str]:
    """Return the categories of a balance that is brought forward, as far as the schema lists them."""
    category = schema.name_of("category")
    if category is None:
        return frozenset()
    return opening_words(schema).intersection(schema.field_named(category).constraints.get("enum", ()))


def ledger_sides(schema: TableSchema) -> tuple[str, str] | None:
    """Return the columns of income and expense of an item that keeps a running balance."""
    income = schema.name_of("income")
    expense = schema.name_of("expense")
    return (income, expense) if is_ledger(schema) and income and expense else None


@per_village
def added_up(schema: TableSchema) -> Sequence[Field]:
    """Return the columns that it makes sense to add up, with the main amount first."""
    sides = ledger_sides(schema)
    fields = [field for field in schema.fields if field.is_numeric and not digits_asked(field)]
    if sides:
        fields = [field for field in fields if field.name in sides]
    else:
        fields = [field for field in fields if not _NOT_ADDED.search(field.name)]
    return sorted(fields, key=lambda column: (column.role != "amount", column.unit != "元"))


def money_names(schema: TableSchema) -> tuple[str, ...]:
    """Return the columns that must add up to confirm a total: those of money, else all summable ones."""
    fields = added_up(schema)
    in_yuan = [field for field in fields if field.unit == "元"]
    return tuple(field.name for field in in_yuan or fields)


def is_needed(field: Field, schema: TableSchema) -> bool:
    """Return whether every row must fill this field: it is required, and has no default or derived value."""
    is_expected = field.is_required or field.is_waived
    return is_expected and not (field.is_derived or field.default or field.name == schema.rows.counter)


def is_free_text(field: Field) -> bool:
    """Return whether ``field`` accepts any text, with no list of allowed values and no pattern."""
    return field.type == "string" and not {"enum", "pattern"} & field.constraints.keys()

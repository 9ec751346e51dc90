"""Derives from an item's checks what the reader must know about its rows.

The checks validate their own options later, so an option of the wrong shape is ignored here.

For example, the check ``running_balance`` says which columns identify an account. The "chart" is the
statutory chart of accounts, and a "nature" says why money is neither income nor expense; see
``core.values.nature``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from generator.core.config.catalogue.chart import UNSETTLED
from generator.core.values.item import DisclosureItem, Field, RowRules
from generator.core.values.nature import Nature

# Headings of a column that only numbers the rows: "serial number", "number" and "line".
_COUNTERS = ("序号", "编号", "行次")


def with_row_rules(item: DisclosureItem) -> DisclosureItem:
    """Return a table item with the ``rows`` of its schema set, and with the nature that the chart adds."""
    if item.is_document:
        return item
    checks = item.written_checks
    key = item.schema.primary_key
    cited = {*_words(checks, "continuity", "by"), *_words(checks, "period_balance", "by")}
    is_counter = len(key) == 1 and key[0] in _COUNTERS and key[0] not in cited and item.things is None
    category = item.schema.name_of("category") or ""
    natures = item.category_rules.natures
    openings: list[str] = []
    for kind in ("carried", "opening"):
        openings += _words(checks, "sides", "rules", kind, category)
    keywords: list[tuple[str, str]] = []
    for side, categories in item.category_rules.suggested.items():
        for words in categories.values():
            keywords += [(word, side) for word in words]
    accounts = tuple(_words(checks, "running_balance", "by")) if "running_balance" in checks else None
    has_totals = "total" in checks or any(_words(checks, "cross_total", "rules", "total"))
    rules = RowRules(
        counter=key[0] if is_counter else "",
        has_totals=has_totals,
        accounts=accounts,
        openings=tuple(openings),
        kept_totals=tuple(_words(checks, "total", "total")),
        total_column=next(_words(checks, "total", "label"), ""),
        total_groups=tuple(_words(checks, "total", "by")),
        has_sums=not checks.keys().isdisjoint(("total", "of_which", "period_balance")),
        period_kind=item.period_kind,
        statement=_statement(item),
        label_field=_label_field(item),
        has_chart=item.is_ledger and bool(natures) and category in item.schema.open_fields,
        keywords=tuple(keywords),
        schemes=item.confirmed_names,
    )
    if rules.has_chart:
        natures = {UNSETTLED: Nature.UNSETTLED, **natures}
    fields = _with_book_names(item.schema.fields, rules.accounts or ())
    return replace(
        item,
        schema=replace(item.schema, fields=fields, rows=rules),
        category_rules=item.category_rules._replace(natures=natures),
    )


def _with_book_names(fields: tuple[Field, ...], accounts: tuple[str, ...]) -> tuple[Field, ...]:
    """Let a village's ledger name its owners and accounts freely.

    Counties' copies of the schema may list the standard words under ``enum`` instead of ``words``.
    """
    for field in fields:
        is_book_column = field.role in ("entity", "account") and field.default and "enum" in field.constraints
        if field.name in accounts and not is_book_column:
            return fields
    return tuple(_taking_any_name(field) if field.name in accounts else field for field in fields)


def _taking_any_name(field: Field) -> Field:
    constraints = {
        key: rule for key, rule in field.descriptor.get("constraints", {}).items() if key != "enum"
    }
    return replace(
        field, names_books=True, words=(), descriptor={**field.descriptor, "constraints": constraints}
    )


def _statement(item: DisclosureItem) -> tuple[str, ...]:
    """Return a statement's four kinds, if its schema says by which other words a sheet may call them."""
    schema = item.schema
    checks = item.written_checks
    kinds = ("opening", "income", "expense", "closing")
    if "total" not in checks or not all(map(schema.name_of, ("entity", "kind", "lead", "amount"))):
        return ()
    if not schema.field_named(schema.name_of("kind") or "").spellings:
        return ()
    return tuple(word for kind in kinds for word in _words(checks, "period_balance", kind))


def _label_field(item: DisclosureItem) -> Field | None:
    if not _statement(item):
        return None
    field = item.schema.field_named(item.schema.name_of("lead") or "")
    compared = _words(item.written_checks, "cross_total", "rules", "where", field.name)
    return replace(field, words=(*compared, *_words(item.written_checks, "total", "total")))


def as_register(register: DisclosureItem, items: Iterable[DisclosureItem]) -> DisclosureItem:
    """Return the register with the names and titles of the monthly ``items`` in its row rules."""
    names = (name for item in items if item.period_kind == "month" for name in (item.name, item.title))
    rules = RowRules(has_totals=True, monthly_items=tuple(names))
    return replace(register, schema=replace(register.schema, rows=rules))


def _words(options: object, *path: str) -> Iterator[str]:
    """Yield the texts at ``path``, going through every list on the way."""
    if isinstance(options, list | tuple):
        for option in options:
            yield from _words(option, *path)
    elif isinstance(options, Mapping) and path:
        yield from _words(options.get(path[0]), *path[1:])
    elif isinstance(options, str) and not path:
        yield options

"""The definition of a check, and the validation of the options that a schema gives it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NoReturn

from generator._internal.checks.check_context import CheckContext
from generator._internal.checks.elections.quorum import BODIES
from generator._internal.messages import _
from generator._internal.model.finding import Finding, SetupError
from generator._internal.model.item import DisclosureItem, Field, TableSchema
from generator._internal.model.resource import Resource

ResourceCheck = Callable[[Resource, Mapping[str, Any], CheckContext], Iterator[Finding]]

# The kinds of value that an option may hold.
TEXT, TEXTS, COLUMN, COLUMNS, NUMBER, NUMBERS, PART, PART_COLUMN, WORDS = range(9)
# Further kinds for ``rules``; DATES and COLUMN refer to the rule's part, if it names one.
HEAD_NUMBER, PART_NUMBER, DATES, SHARE, DATE, ARTICLES = range(9, 15)
# Kinds that refer to another item: its name, one of its parts, and their columns.
ITEM, OTHER_PART, OTHER_COLUMN, OTHER_COLUMNS, OTHER_NUMBER, OTHER_DATE, OTHER_WORDS = range(15, 22)
OTHER_ITEM = {"item": ITEM, "other_part": OTHER_PART, "other_where": OTHER_WORDS}
LISTS = (TEXTS, COLUMNS, NUMBERS)
_VOTERS = ("registered", "voted", "issued", "returned", "valid", "invalid", "votes", "seats")
_MEMBERS = ("members", "present", "yes", "no", "abstained", "signers", "eligible")


@dataclass(frozen=True, slots=True)
class CheckDefinition:
    """One check: its name in a schema, its function, its texts, and what the schema must provide.

    ``title`` appears in the data dictionary; ``mistake``, the most common cause, in the clerk's guide.
    ``options`` gives the kind of each option; ``needs`` lists the required ones, ``needs_with`` those that
    another option requires. ``roles`` are required column roles, unless the option ``roles_unless`` is set.
    ``part_roles`` are the required roles in the parts that options name; their columns must be ``required``.
    A check stated as a list of ``rules`` uses ``rule_options`` and ``rule_needs`` instead, where a|b requires
    either key; every rule also accepts ``part`` and ``where``.
    A check that ``looks_across`` runs last, after the village's other tables have been checked.
    A check is skipped when the check that it ``rests_on`` found an error, which it would only repeat.
    """

    name: str
    check: ResourceCheck
    options: Mapping[str, int] = field(default_factory=dict)
    needs: tuple[str, ...] = ()
    needs_with: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    roles: tuple[str, ...] = ()
    roles_unless: str = ""
    rests_on: str = ""
    part_roles: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    rule_options: Mapping[str, int] = field(default_factory=dict)
    rule_needs: tuple[str, ...] = ()
    looks_across: bool = False
    title: str = ""
    mistake: str = ""


def require_statement(item: DisclosureItem, check: CheckDefinition, options: Mapping[str, Any]) -> None:
    """Raise SetupError when ``item`` gives the check ``check`` invalid options or lacks its columns."""
    require_known(item, check, options, check.options)
    needed = [*check.needs, *(key for option in options for key in check.needs_with.get(option, ()))]
    for option in needed:
        if not options.get(option):
            refuse(item, check.name, _("缺少「{key}」").format(key=option))
    for option, value in options.items():
        _require_value(item, check, option, value, options)
    if check.roles_unless not in options:
        _require_roles(item, check, item.schema, check.roles)
    for option, roles in check.part_roles.items():
        if option in options:
            _require_filled(item, check, item.parts[options[option]], roles)


def require_known(
    item: DisclosureItem, check: CheckDefinition, written: Iterable[str], known: Mapping[str, int]
) -> None:
    """Raise SetupError for the first key of ``written`` that is not in ``known``."""
    for key in written:
        if key not in known:
            allowed = "、".join(known)
            refuse(
                item, check.name, _("不认识「{key}」，可以写的有：{allowed}").format(key=key, allowed=allowed)
            )


def refuse(item: DisclosureItem, law: str, problem: str) -> NoReturn:
    """Raise a SetupError that points at the check ``law`` in the item's schema."""
    raise SetupError(problem, file=item.source, key=f"disclosure.laws.{law}")


def _require_value(
    item: DisclosureItem, check: CheckDefinition, option: str, value: Any, options: Mapping[str, Any]
) -> None:
    kind = check.options[option]
    if kind == WORDS:
        _require_words(item, check, option, value)
        return
    if kind in LISTS and not is_list(value):
        refuse(item, check.name, _("「{key}」应当是一组值，写成 [甲, 乙]").format(key=option))
    if kind not in LISTS and not isinstance(value, str):
        refuse(item, check.name, _("「{key}」应当是一个值").format(key=option))
    names = value if kind in LISTS else [value]
    if kind == PART and value not in item.parts:
        refuse(item, check.name, _("没有「{key}」这一部分").format(key=value))
    if kind == PART_COLUMN:
        part = item.parts.get(options.get("part", ""))
        if part is not None:
            require_column(item, check, part, value, is_number=False)
    if kind in (COLUMN, COLUMNS, NUMBER, NUMBERS):
        for name in names:
            require_column(item, check, item.schema, name, is_number=kind in (NUMBER, NUMBERS))


def is_list(value: Any) -> bool:
    """Return whether ``value`` is a list of texts."""
    return isinstance(value, list) and all(isinstance(entry, str) for entry in value)


def _require_words(item: DisclosureItem, check: CheckDefinition, option: str, value: Any) -> None:
    if not isinstance(value, dict) or not all(is_list(words) for words in value.values()):
        refuse(item, check.name, _("「{key}」应写成 {{列名: [甲, 乙]}}").format(key=option))
    for name in value:
        require_column(item, check, item.schema, name, is_number=False)


def require_column(
    item: DisclosureItem, check: CheckDefinition, schema: TableSchema, name: str, *, is_number: bool
) -> None:
    """Raise SetupError when ``schema`` has no column ``name``, or it is not the number it should be."""
    found = {column.name: column for column in schema.fields}.get(name)
    if found is None:
        refuse(item, check.name, _("没有「{key}」这一列").format(key=name))
    if is_number and not found.is_numeric:
        refuse(item, check.name, _("「{key}」这一列不是数字").format(key=name))


def _require_roles(
    item: DisclosureItem, check: CheckDefinition, schema: TableSchema, roles: Sequence[str]
) -> None:
    for role in roles:
        name = schema.name_of(role)
        if name is None:
            refuse(item, check.name, _("没有 role 为「{role}」的列").format(role=role))
        require_column(item, check, schema, name, is_number=True)


def _require_filled(
    item: DisclosureItem, check: CheckDefinition, part: TableSchema, roles: Sequence[str]
) -> None:
    for role in roles:
        name = part.name_of(role)
        if name is None:
            refuse(item, check.name, _("没有 role 为「{role}」的列").format(role=role))
        column = part.field_named(name)
        if not column.is_required:
            refuse(item, check.name, _("「{key}」这一列要写明 required: true").format(key=name))
        if not _fits(column):
            refuse(item, check.name, _("「{key}」这一列的 type 或 enum 不合这条规则").format(key=name))


def _fits(column: Field) -> bool:
    if column.role in (*_VOTERS, *_MEMBERS):
        return column.type == "integer"
    if column.role in ("date", "asked"):
        return column.type == "date"
    if column.role == "body":
        return bool(column.constraints.get("enum")) and set(column.constraints["enum"]) <= set(BODIES)
    return column.type == "string"

"""The option types of checks; parses and validates options from their type annotations."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import MISSING, dataclass, fields
from enum import Enum, auto
from functools import cache
from typing import Annotated, Any, NamedTuple, TypeGuard, get_args, get_origin, get_type_hints

from generator.check.check_context import possible_cells
from generator.core.language import WordedError, _, join_list
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.village import KINDS

_SHARE = re.compile(r"[1-9][0-9]*/[1-9][0-9]*")
_FACTOR = re.compile(r"[1-9][0-9]{0,8}")


class OptionError(WordedError):
    """What is wrong with the options of a check; it reaches the user as a SetupError with file and key."""


class OptionShape(Enum):
    """How an option is written in YAML."""

    VALUE = auto()
    LIST = auto()
    WORDS_BY_COLUMN = auto()
    ARTICLES_BY_KIND = auto()


class Source(Enum):
    """The table in which an option's columns are looked up."""

    SELECTED = auto()  # the ``part`` that the check names, else the main table
    HEAD = auto()  # the main table, which is the head of a document
    OTHER = auto()  # the ``other_part`` or main table of the ``item`` that the check names


class Scope(NamedTuple):
    """What the option ``key`` may refer to: the parts of ``item``, and the columns of ``schema``."""

    key: str
    item: DisclosureItem
    schema: TableSchema


@dataclass(frozen=True, slots=True)
class OptionType:
    """A type of option: its YAML ``shape``, and a validator ``require`` that raises OptionError.

    For a list, the validator is called on each element.
    """

    shape: OptionShape
    require: Callable[[Scope, Any], object] | None = None
    source: Source = Source.SELECTED


def column_named(schema: TableSchema, name: str, *, is_number: bool = False) -> Field:
    """Return the column ``name``; raise OptionError if it is missing, or not numeric with ``is_number``."""
    try:
        column = schema.field_named(name)
    except KeyError:
        raise OptionError(_("There is no column “{key}”").format(key=name)) from None
    if is_number and not column.is_numeric:
        raise OptionError(_("The column “{key}” is not a number").format(key=name))
    return column


def column_with_role(schema: TableSchema, role: str, *, is_number: bool = False) -> Field:
    """Return the column that plays ``role``; raises OptionError like ``column_named``."""
    name = schema.name_of(role)
    if name is None:
        raise OptionError(_("There is no column with the role “{role}”").format(role=role))
    return column_named(schema, name, is_number=is_number)


def _column(scope: Scope, name: str) -> None:
    column_named(scope.schema, name)


def _number_column(scope: Scope, name: str) -> None:
    column_named(scope.schema, name, is_number=True)


def _date_column(scope: Scope, name: str) -> None:
    if column_named(scope.schema, name).type != "date":
        raise OptionError(_("The column “{key}” is not a date").format(key=name))


def _part(scope: Scope, name: str) -> None:
    if name not in scope.item.parts:
        raise OptionError(_("There is no part “{key}”").format(key=name))


def _share(scope: Scope, text: str) -> None:
    if not _SHARE.fullmatch(text):
        raise OptionError(_("“{key}” should be written like 2/3").format(key=scope.key))


def _factor(scope: Scope, text: str) -> None:
    if not _FACTOR.fullmatch(text):
        raise OptionError(
            _('"{key}" must be a whole number from 1 to 999999999, such as 100').format(key=scope.key)
        )


def _column_words(scope: Scope, words: Mapping[str, object]) -> None:
    for name in words:
        column_named(scope.schema, name)


def _where(scope: Scope, where: Mapping[str, tuple[str, ...]]) -> None:
    """Refuse words that an enumerated column cannot hold: such a rule would never match."""
    if not where:
        raise OptionError(_("“{key}” should be written as “{{COLUMN: [WORD, WORD]}}”").format(key=scope.key))
    for name, words in where.items():
        column = column_named(scope.schema, name)
        for word in words:
            if not _can_hold(column, word):
                raise OptionError(
                    _("The column “{column}” does not have “{word}”").format(column=name, word=word)
                )


def _can_hold(column: Field, word: str) -> bool:
    allowed = column.constraints.get("enum")
    return not allowed or word in allowed or not possible_cells(column, [word]).isdisjoint(allowed)


_Names = tuple[str, ...]

Text = Annotated[str, OptionType(OptionShape.VALUE)]
Texts = Annotated[_Names, OptionType(OptionShape.LIST)]
Share = Annotated[str, OptionType(OptionShape.VALUE, _share)]
Factor = Annotated[str, OptionType(OptionShape.VALUE, _factor)]
Part = Annotated[str, OptionType(OptionShape.VALUE, _part)]
Column = Annotated[str, OptionType(OptionShape.VALUE, _column)]
Columns = Annotated[_Names, OptionType(OptionShape.LIST, _column)]
NumberColumn = Annotated[str, OptionType(OptionShape.VALUE, _number_column)]
NumberColumns = Annotated[_Names, OptionType(OptionShape.LIST, _number_column)]
HeadNumberColumn = Annotated[str, OptionType(OptionShape.VALUE, _number_column, Source.HEAD)]
DateColumn = Annotated[str, OptionType(OptionShape.VALUE, _date_column)]
DateColumns = Annotated[_Names, OptionType(OptionShape.LIST, _date_column)]
# {column: [words]}. A ``Where`` selects rows, so it must name a column, and words that the column can hold.
ColumnWords = Annotated[Mapping[str, _Names], OptionType(OptionShape.WORDS_BY_COLUMN, _column_words)]
Where = Annotated[Mapping[str, _Names], OptionType(OptionShape.WORDS_BY_COLUMN, _where)]
# {kind of village: [keys of articles]}; ``load_config`` refuses a key that no statute has.
Articles = Annotated[Mapping[str, _Names], OptionType(OptionShape.ARTICLES_BY_KIND)]
OtherPart = Annotated[str, OptionType(OptionShape.VALUE, _part, Source.OTHER)]
OtherColumn = Annotated[str, OptionType(OptionShape.VALUE, _column, Source.OTHER)]
OtherColumns = Annotated[_Names, OptionType(OptionShape.LIST, _column, Source.OTHER)]
OtherNumberColumn = Annotated[str, OptionType(OptionShape.VALUE, _number_column, Source.OTHER)]
OtherDateColumn = Annotated[str, OptionType(OptionShape.VALUE, _date_column, Source.OTHER)]
OtherWhere = Annotated[Mapping[str, _Names], OptionType(OptionShape.WORDS_BY_COLUMN, _where, Source.OTHER)]


class Option(NamedTuple):
    """One option of a check, and the ``attribute`` that stores it. It is required if it has no default."""

    attribute: str
    kind: OptionType
    is_required: bool


@cache
def options_of(check: type) -> Mapping[str, Option]:
    """Return the options of a check's class by their keys in YAML: the field ``from_`` is ``from``."""
    hints = get_type_hints(check, include_extras=True)
    options = {}
    for field in fields(check):
        hint = hints[field.name]
        # For an optional type such as ``Columns | None``, take the first member of the union.
        annotated = hint if get_origin(hint) is Annotated else get_args(hint)[0]
        is_required = field.default is MISSING and field.default_factory is MISSING
        options[field.name.removesuffix("_")] = Option(field.name, get_args(annotated)[1], is_required)
    return options


def read_options(options: Mapping[str, Option], written: Mapping[str, object]) -> dict[str, object]:
    """Return the ``written`` values by attribute; raises OptionError for a wrong key or shape."""
    for key in written:
        if key not in options:
            problem = _("Unknown key “{key}”; the allowed keys are: {allowed}")
            raise OptionError(problem.format(key=key, allowed=join_list(options)))
    for key, option in options.items():
        if option.is_required:
            require_written(written, key)
    return {options[key].attribute: _read(key, options[key].kind.shape, written[key]) for key in written}


def require_written(written: Mapping[str, object], need: str) -> None:
    """Raise OptionError unless the option ``need`` has a value. "a|b" requires either of two options."""
    if not any(written.get(key) for key in need.split("|")):
        raise OptionError(_("“{key}” is missing").format(key=need))


def _read(key: str, shape: OptionShape, value: object) -> object:
    if shape is OptionShape.VALUE:
        if isinstance(value, str):
            return value
        raise OptionError(_("“{key}” should be a single value").format(key=key))
    if shape is OptionShape.LIST:
        if is_list(value):
            return tuple(value)
        raise OptionError(_("“{key}” should be a list of values, written as [A, B]").format(key=key))
    is_by_column = shape is OptionShape.WORDS_BY_COLUMN
    if isinstance(value, dict) and all(map(is_list, value.values())):
        has_valid_keys = is_by_column or set(value) <= set(KINDS)
        if has_valid_keys:
            return {name: tuple(words) for name, words in value.items()}
    if is_by_column:
        raise OptionError(_("“{key}” should be written as “{{COLUMN: [WORD, WORD]}}”").format(key=key))
    raise OptionError(
        _("“{key}” should be written as “{{village: [BASIS], community: [BASIS]}}”").format(key=key)
    )


def is_list(value: object) -> TypeGuard[list[str]]:
    """Return whether ``value`` is a list of texts."""
    return isinstance(value, list) and all(isinstance(entry, str) for entry in value)


def require_references(
    options: Mapping[str, Option], written: Mapping[str, object], item: DisclosureItem, other: DisclosureItem
) -> None:
    """Raise OptionError if an option names a column or a part that ``item``, or ``other``, lacks."""
    tables = {
        Source.SELECTED: (item, item.parts.get(str(written.get("part")), item.schema)),
        Source.HEAD: (item, item.schema),
        Source.OTHER: (other, other.parts.get(str(written.get("other_part")), other.schema)),
    }
    # Parts first: a misspelt part would otherwise be reported as its missing columns.
    for key in sorted(written, key=lambda key: options[key].kind.require is not _part):
        kind, value = options[key].kind, written[key]
        if kind.require is not None:
            for entry in value if isinstance(value, list) else [value]:
                kind.require(Scope(key, *tables[kind.source]), entry)

"""Parses and evaluates the formulas common in ledgers and lists, and rejects all others."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from decimal import ROUND_DOWN, ROUND_HALF_UP, ROUND_UP, Decimal
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import is_plain_decimal
from generator.read.formats.cells.grid import parse_cell_name

# A cell by sheet, row and column.
Address = tuple[str, int, int]
# None is an empty cell.
CellValue = Decimal | str | bool | None
Lookup = Callable[[Address], CellValue]

_MAX_LENGTH = 2_000
# One token: a cell or a range with an optional sheet, a number, a quoted text, or a "sign". A sign is an
# operator, a bracket, a comma, or a function's name with its opening bracket.
_TOKEN = lazy_regex(
    r"""\s*(?:(?:(?:'(?P<quoted>(?:[^']|'')+)'|(?P<sheet>[\w.]+))!)?"""
    r"""(?P<first>\$?[A-Z]{1,3}\$?[0-9]+)(?::(?P<last>\$?[A-Z]{1,3}\$?[0-9]+))?(?![\w(])"""
    r"""|(?P<number>[0-9]+(?:\.[0-9]*)?|\.[0-9]+)|"(?P<text>[^"]*)"|(?P<sign>[A-Z]+\(|<>|<=|>=|[-+*/%(),=<>]))"""
)
_COMPARISONS = {
    "=": operator.eq,
    "<>": operator.ne,
    "<": operator.lt,
    ">": operator.gt,
    "<=": operator.le,
    ">=": operator.ge,
}
_ARITHMETIC = {"+": operator.add, "-": operator.sub, "*": operator.mul, "/": operator.truediv}
_PRECEDENCE_LEVELS = (tuple(_COMPARISONS), ("+", "-"), ("*", "/"))
_ROUNDINGS = {"ROUND": ROUND_HALF_UP, "ROUNDDOWN": ROUND_DOWN, "ROUNDUP": ROUND_UP}
_ZERO = Decimal(0)


class FormulaError(Exception):
    """A formula is not supported here, or has no result for the values of its cells."""


@dataclass(frozen=True, slots=True)
class CellArea:
    """A block of cells; both corners are included."""

    sheet: str
    rows: range
    columns: range

    def __iter__(self) -> Iterator[Address]:
        return ((self.sheet, row, column) for row in self.rows for column in self.columns)

    def __len__(self) -> int:
        return len(self.rows) * len(self.columns)


class FormulaCall(NamedTuple):
    """An operator or a function with its arguments."""

    name: str
    arguments: tuple[Term, ...]


Term = FormulaCall | CellArea | Decimal | str


def parse_formula(text: str, sheet: str) -> Term:
    """Return the formula ``text`` of a cell in ``sheet``; raises FormulaError."""
    if len(text) > _MAX_LENGTH:
        raise FormulaError
    tokens = []
    position = 0
    text = text.rstrip()
    while position < len(text):
        token = _TOKEN.match(text, position)
        if token is None:
            raise FormulaError
        tokens.append(token)
        position = token.end()
    # The parser pops tokens from the end of the list.
    tokens.reverse()
    term = _operation(tokens, sheet, 0)
    if tokens:
        raise FormulaError
    return term


def _take(tokens: list[re.Match[str]], *signs: str) -> str:
    return tokens.pop()["sign"] if tokens and tokens[-1]["sign"] in signs else ""


def _operation(tokens: list[re.Match[str]], sheet: str, level: int) -> Term:
    if level == len(_PRECEDENCE_LEVELS):
        term = _operand(tokens, sheet)
        return FormulaCall("/", (term, Decimal(100))) if _take(tokens, "%") else term
    term = _operation(tokens, sheet, level + 1)
    while sign := _take(tokens, *_PRECEDENCE_LEVELS[level]):
        term = FormulaCall(sign, (term, _operation(tokens, sheet, level + 1)))
    return term


def _operand(tokens: list[re.Match[str]], sheet: str) -> Term:
    if not tokens:
        raise FormulaError
    token = tokens.pop()
    if token["first"]:
        return _area(token, sheet)
    if token["sign"] is None:
        return Decimal(token["number"]) if token["number"] else token["text"]
    if token["sign"] in ("+", "-"):
        return FormulaCall(token["sign"], (_ZERO, _operand(tokens, sheet)))
    if not token["sign"].endswith("("):
        raise FormulaError
    arguments = [_operation(tokens, sheet, 0)]
    while _take(tokens, ","):
        arguments.append(_operation(tokens, sheet, 0))
    if not _take(tokens, ")"):
        raise FormulaError
    return FormulaCall(token["sign"][:-1], tuple(arguments))


def _area(token: re.Match[str], sheet: str) -> CellArea:
    first, last = (
        parse_cell_name(name.replace("$", "")) for name in (token["first"], token["last"] or token["first"])
    )
    if first is None or last is None:
        raise FormulaError
    rows, columns = (range(min(ends), max(ends) + 1) for ends in zip(first, last, strict=True))
    return CellArea((token["quoted"] or "").replace("''", "'") or token["sheet"] or sheet, rows, columns)


def areas_of(term: Term) -> Iterator[CellArea]:
    """Yield the cells that a formula reads."""
    if isinstance(term, CellArea):
        yield term
    elif isinstance(term, FormulaCall):
        for argument in term.arguments:
            yield from areas_of(argument)


def value_of(term: Term, lookup: Lookup) -> CellValue:
    """Return what a formula gives; raises FormulaError or ArithmeticError."""
    if isinstance(term, CellArea):
        if len(term) != 1:
            raise FormulaError
        return lookup(next(iter(term)))
    if not isinstance(term, FormulaCall):
        return term
    match term.name, term.arguments:
        case "IF", (condition, then, otherwise):
            return value_of(then if _number(value_of(condition, lookup)) else otherwise, lookup)
        case ("SUM", arguments):
            return sum(_numbers(arguments, lookup), _ZERO)
    return _applied(term.name, [value_of(argument, lookup) for argument in term.arguments])


def _applied(name: str, values: Sequence[CellValue]) -> CellValue:
    match values:
        case [operand] if name == "":  # brackets without a function
            return operand
        case [operand] if name == "N":
            return operand if isinstance(operand, Decimal) else _ZERO
        case [operand] if name == "ABS":
            return abs(_number(operand))
        case [left, right] if name in _ARITHMETIC:
            return Decimal(_ARITHMETIC[name](_number(left), _number(right)))
        case [number, places] if name in _ROUNDINGS:
            return _number(number).quantize(Decimal(1).scaleb(-int(_number(places))), _ROUNDINGS[name])
        case [left, right] if name in ("=", "<>") and (isinstance(left, str) or isinstance(right, str)):
            return bool(_COMPARISONS[name](*("" if value is None else value for value in values)))
        case [left, right] if name in _COMPARISONS:
            return bool(_COMPARISONS[name](_number(left), _number(right)))
        case _ if name in ("AND", "OR"):
            return (all if name == "AND" else any)(map(_number, values))
    raise FormulaError


def _numbers(arguments: Sequence[Term], lookup: Lookup) -> Iterator[Decimal]:
    """Yield what a sum adds: in a block of cells it passes over texts, as a spreadsheet does."""
    for argument in arguments:
        if isinstance(argument, CellArea):
            yield from (value for value in map(lookup, argument) if isinstance(value, Decimal))
        else:
            yield _number(value_of(argument, lookup))


def _number(value: CellValue) -> Decimal:
    if isinstance(value, str) and not is_plain_decimal(value):
        raise FormulaError
    return Decimal(value or 0)

"""Decodes the formulas of a binary workbook (.xls), of which xlrd keeps only the results."""

from __future__ import annotations

import struct
from collections.abc import Sequence

from generator.read.formats.cells.grid import column_name
from generator.read.formats.office.xls_records import sheet_records

Position = tuple[int, int]
# BIFF record types.
_FORMULA = 0x0006
_SHARED = 0x04BC
# The types of formula tokens.
_SHARED_FORMULA_TOKEN = 0x01
_PLUS = 0x12
_MINUS = 0x13
_PERCENT = 0x14
_BRACKETS = 0x15
_TEXT = 0x17
_ATTRIBUTE = 0x19
_INTEGER = 0x1E
_NUMBER = 0x1F
_CALL = 0x21
_CALL_VARIADIC = 0x22
_OPERATORS = {3: "+", 4: "-", 5: "*", 6: "/", 9: "<", 10: "<=", 11: "=", 12: ">=", 13: ">", 14: "<>"}
_UNARY_TEMPLATES = {_PLUS: "+{}", _MINUS: "-{}", _PERCENT: "{}%", _BRACKETS: "({})"}
# For each type of reference: its number of corners, whether it is relative, and whether it names a sheet.
_REFERENCES = {
    0x24: (1, False, False),
    0x25: (2, False, False),
    0x2C: (1, True, False),
    0x2D: (2, True, False),
    0x3A: (1, False, True),
    0x3B: (2, False, True),
}
# By their number in the file: the name, and how many arguments where the file does not count them.
_FUNCTIONS = {
    1: ("IF", 0),
    4: ("SUM", 0),
    24: ("ABS", 1),
    27: ("ROUND", 2),
    36: ("AND", 0),
    37: ("OR", 0),
    131: ("N", 1),
    212: ("ROUNDUP", 2),
    213: ("ROUNDDOWN", 2),
}
_SUM_BIT = 0x10
_CHOOSE_BIT = 0x04
_ROW_RELATIVE = 0x8000
_COLUMN_RELATIVE = 0x4000
# A formula that is filled down is written out for each cell, so a long one must not fill the memory.
_MAX_FORMULA_BYTES = 256


def formula_texts(stream: bytes, start: int, sheets: Sequence[str] | None) -> dict[Position, str]:
    """Return the formulas of the sheet at ``start`` in A1 notation; "" for one of another kind.

    ``sheets`` are the sheets that references name, by their number there, "" for those of other files. It
    is None for a file older than Excel 97, whose tokens differ.
    """
    tokens: dict[Position, bytes] = {}
    shared: dict[Position, bytes] = {}
    last = (0, 0)
    for record, content in sheet_records(stream, start, (_FORMULA, _SHARED)):
        if record == _FORMULA and len(content) >= 22:
            last = struct.unpack_from("<2H", content)
            tokens[last] = content[22 : 22 + struct.unpack_from("<H", content, 20)[0]]
        elif record == _SHARED and len(content) >= 10:
            shared[last] = content[10 : 10 + struct.unpack_from("<H", content, 8)[0]]
    texts = dict.fromkeys(tokens, "")
    if sheets is not None:
        for position, cell_tokens in tokens.items():
            try:
                is_shared = cell_tokens[0] == _SHARED_FORMULA_TOKEN
                formula = shared[struct.unpack_from("<2H", cell_tokens, 1)] if is_shared else cell_tokens
                if len(formula) <= _MAX_FORMULA_BYTES:
                    texts[position] = _text(formula, position, sheets, is_shared=is_shared)
            except (LookupError, ValueError, struct.error):
                continue
    return texts


def _text(tokens: bytes, place: Position, sheets: Sequence[str], *, is_shared: bool) -> str:
    """Return a formula whose operators follow their operands; raises LookupError for an unknown token."""
    stack: list[str] = []
    offset = 0
    while offset < len(tokens):
        # References and calls come in three classes, which mean the same here.
        kind = tokens[offset] if tokens[offset] < 0x20 else tokens[offset] & 0x1F | 0x20
        rest = tokens[offset + 1 :]
        if kind in _REFERENCES:
            text, size = _reference(kind, rest, place, sheets, is_shared=is_shared)
            stack.append(text)
        else:
            size = _apply(kind, rest, stack)
        offset += 1 + size
    (formula,) = stack
    return formula


def _apply(kind: int, rest: bytes, stack: list[str]) -> int:
    """Put the result of a token that is no reference on ``stack``, and return how many bytes follow it."""
    if kind in _UNARY_TEMPLATES:
        stack.append(_UNARY_TEMPLATES[kind].format(stack.pop()))
        return 0
    if kind in (_INTEGER, _NUMBER):
        form = "<H" if kind == _INTEGER else "<d"
        stack.append(f"{struct.unpack_from(form, rest)[0]:.15g}")
        return struct.calcsize(form)
    if kind == _TEXT:
        size = rest[0] * (2 if rest[1] else 1)
        text = rest[2 : 2 + size].decode("utf-16-le" if rest[1] else "latin-1").replace('"', '""')
        stack.append(f'"{text}"')
        return 2 + size
    if kind == _ATTRIBUTE and not rest[0] & _CHOOSE_BIT:
        if rest[0] & _SUM_BIT:
            stack.append(f"SUM({stack.pop()})")
        return 3
    if kind in (_CALL, _CALL_VARIADIC):
        is_variadic = kind == _CALL_VARIADIC
        name, count = _FUNCTIONS[struct.unpack_from("<H", rest, is_variadic)[0]]
        arguments = [stack.pop() for _argument in range(rest[0] if is_variadic else count)]
        stack.append(f"{name}({','.join(reversed(arguments))})")
        return 2 + is_variadic
    sign = _OPERATORS[kind]
    right = stack.pop()
    stack.append(f"{stack.pop()}{sign}{right}")
    return 0


def _reference(
    kind: int, rest: bytes, place: Position, sheets: Sequence[str], *, is_shared: bool
) -> tuple[str, int]:
    corners, is_offset, names_sheet = _REFERENCES[kind]
    is_offset = is_offset or (is_shared and names_sheet)
    numbers = struct.unpack_from(f"<{names_sheet + 2 * corners}H", rest)
    rows, columns = numbers[names_sheet:][:corners], numbers[-corners:]
    names = []
    for row, column in zip(rows, columns, strict=True):
        down = place[0] if is_offset and column & _ROW_RELATIVE else 0
        across = place[1] if is_offset and column & _COLUMN_RELATIVE else 0
        names.append(f"{column_name((column + across) & 0xFF)}{((row + down) & 0xFFFF) + 1}")
    sheet = "'{}'!".format(sheets[numbers[0]].replace("'", "''")) if names_sheet else ""
    return sheet + ":".join(names), 2 * len(numbers)

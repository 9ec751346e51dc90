"""Converts a clerk's spreadsheet cell into the canonical text of its column, or a problem."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.amounts import (
    EXPONENT,
    is_cut_short,
    is_money,
    is_nothing,
    is_plain_decimal,
    long_decimal,
    number_form,
    read_amount,
    written,
)
from generator.read.formats.cells.book_names import other_name, own_name, without_number
from generator.read.formats.cells.damaged_text import (
    FORMULA,
    UNSEEN,
    has_traces,
    holds_numbers,
    is_mangled,
)
from generator.read.formats.cells.date_parser import (
    YearMissingError,
    day_of_serial,
    read_day,
    read_month,
)
from generator.read.formats.cells.grid import Cell, Kind
from generator.read.formats.cells.header_names import digits_asked
from generator.read.formats.cells.normalise_label import listed_word, normalise_label, without_brackets
from generator.read.formats.cells.units import money_factor, split_measure, unit_called

_TRUNCATED_NUMBER = lazy_regex(r"[0-9]{15}0+")
_MIN_TRUNCATED_LENGTH = 16
_TOTALS = ("合计", "小计", "总计", "其中")
_DATE_HEADING = lazy_regex("日|期|时间|年月|起止")
# A spreadsheet's serial number of a date, such as 46300.
_SERIAL = lazy_regex(r"[2-7][0-9]{4}")
_DAY_LIKE = lazy_regex(r"[12][0-9]{3}-[01][0-9]")
_DIGITS = lazy_regex(r"[0-9][0-9.,]*")
_SPACE_BETWEEN_HAN = lazy_regex(r"(?<=[\u3400-\u9fff\uf900-\ufaff])\s+(?=[\u3400-\u9fff\uf900-\ufaff])")
_YEAR = lazy_regex(r"[12][0-9]{3}年")
# A spreadsheet that takes 2024.10 for a number shows 2024.1.
_JANUARY_OR_OCTOBER = lazy_regex(r"[12][0-9]{3}\.1")
# A number such as 3.200 or 3,200, whose mark may separate either thousands or decimals.
_THOUSAND_OR_FRACTION = lazy_regex(r"[^0-9]*(?P<digits>[1-9][0-9]{0,2}[.,][0-9]{3})[^0-9万]*")
_DECIMAL_COMMA = lazy_regex(r"-?(?:[0-9]+|[0-9]{1,3}(?:\.[0-9]{3})+),[0-9]{1,2}")
# An integer column whose minimum is at least this holds years.
_FIRST_YEAR = 1900
_ONE = Decimal(1)


@dataclass(frozen=True, slots=True)
class CellProblem:
    """Why a cell could not be read: the code of the finding, and the values for its message (``facts``).

    ``value`` is the cell's content, which must be redacted before it is shown.
    """

    code: str
    value: str = ""
    facts: Mapping[str, object] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class ParseOptions:
    """The properties of a sheet that decide how its cells are parsed."""

    # Converts the sheet's amounts to yuan.
    factor: Decimal = _ONE
    # The year that the title states, and the first day of its period.
    year: int | None = None
    first_day: date | None = None
    counts_from_1904: bool = False
    # Whether the plain numbers of a text file are left unchanged.
    keeps_plain: bool = False
    # The standard word for another spelling, by column name and spelling.
    spellings: Mapping[tuple[str, str], str] = field(default_factory=dict)
    # Maps words within a clerk's own categories to the categories of a closed list.
    suggested: Mapping[str, str] = field(default_factory=dict)
    # A file with semicolons may be from a country that writes 1.234,50.
    has_semicolons: bool = False
    last_day: date | None = None
    # Whether the file is already online. Earlier versions read ¥8.000 as 8, and the page keeps that figure.
    is_published: bool = False


Answer = str | CellProblem


def read_cell(cell: Cell, column: Field, options: ParseOptions, factor: Decimal | None = None) -> Answer:
    """Return the canonical text of ``cell`` in ``column``; ``factor`` is that of the column's own heading."""
    match cell.kind:
        case Kind.BLANK if cell.number is None or not column.is_numeric:
            return ""
        case Kind.UNCOUNTED:
            return CellProblem("sheet-formula-uncounted")
        case Kind.ERROR | Kind.LOST:
            return CellProblem("sheet-cell-damaged")
    if cell.text.strip() and cell.text.strip() in column.missing_values:
        return ""
    if cell.number is not None and "decimalChar" in column.descriptor:
        # The column's notation may read a spreadsheet's 1.234 as a thousand.
        return f"{cell.number:f}".replace(".", column.descriptor["decimalChar"])
    if cell.kind is Kind.TEXT and not (column.is_numeric and _is_signed_or_scaled(cell.text)):
        if FORMULA.match(cell.text):
            message_args = {"start": cell.text[0].strip() or "Tab"}
            return CellProblem("cell-formula", facts=message_args)
        is_cut = is_lost(cell.text) or (column.is_numeric and is_cut_short(cell.text))
        if is_cut or (has_traces(cell.text.strip()) and is_mangled(cell.text.strip(), column)):
            return CellProblem("sheet-cell-damaged")
        if cell.stored is not None and not cell.text:
            return CellProblem("sheet-shown-otherwise")
    result = _READERS[column.type](cell, column, options, factor)
    invisible = UNSEEN.search(cell.text) if isinstance(result, CellProblem) else None
    if invisible is None:
        return result
    return CellProblem("cell-unseen", facts={"character": f"U+{ord(invisible[0]):04X}"})


def _is_signed_or_scaled(text: str) -> bool:
    """Return whether a text that looks like a formula or a cut number is an amount: +6000.00, 1.2345E+02."""
    words = normalise_label(text)
    looks_odd = words.startswith("+") or EXPONENT.fullmatch(words)
    return bool(looks_odd) and not _TRUNCATED_NUMBER.search(words) and read_amount(text) is not None


def is_lost(text: str) -> bool:
    """Return whether a text is a number that a spreadsheet has cut to 15 digits."""
    words = normalise_label(text)
    return bool(EXPONENT.fullmatch(words)) or (
        len(words) >= _MIN_TRUNCATED_LENGTH and bool(_TRUNCATED_NUMBER.fullmatch(words))
    )


def _read_number(cell: Cell, column: Field, options: ParseOptions, factor: Decimal | None) -> Answer:
    number = cell.number
    has_unit = False
    if year := _year_in(cell, column):
        return year
    if cell.kind is Kind.DAY:
        return CellProblem("sheet-amount", cell.text)
    if number is None:
        if is_nothing(cell.text):
            return _zero_or_empty(column)
        if exact := long_decimal(cell.text.strip(), column):
            return exact
        parsed = _number_in_text(cell, column, options, factor)
        if isinstance(parsed, CellProblem):
            return parsed
        number, has_unit = parsed
    scale = _ONE
    if is_money(column) and not has_unit:
        scale = options.factor if factor is None else factor
    # Without a unit beside it, the displayed number must equal the stored number.
    if cell.stored:
        differs = not has_unit and number * scale != cell.stored
        if differs or not number:
            return CellProblem("sheet-shown-otherwise")
    if options.keeps_plain and scale == 1 and is_plain_decimal(cell.text.strip()):
        return cell.text.strip()
    result = written(number * scale, column)
    is_finer = result is None or (column.step is not None and number * scale % column.step)
    if is_finer and cell.is_rounded:
        result = _as_displayed(cell, number * scale, scale, column) or result
    if result is None:
        step = _ONE if column.type == "integer" else column.step
        return CellProblem("cell-step", cell.text, {"step": step})
    return result


def _number_in_text(
    cell: Cell, column: Field, options: ParseOptions, factor: Decimal | None
) -> tuple[Decimal, bool] | CellProblem:
    """Return the number that a cell's text states, and whether a unit is written beside it."""
    written_out = cell.exact or cell.text
    if cell.stored is None and is_ambiguous_number(written_out, column, options, factor):
        return CellProblem("number-ambiguous")
    if options.has_semicolons and _DECIMAL_COMMA.fullmatch(written_out.strip()):
        written_out = written_out.replace(".", "").replace(",", ".")
    figure, measure = split_measure(written_out)
    # When the schema sets no unit, another column or the heading states it.
    unit = "" if is_money(column) else normalise_label(column.unit) or measure
    has_unit = bool(unit) and (figure + measure).endswith(unit)
    text = (figure + measure).removesuffix(unit) if has_unit else written_out
    amount = read_amount(text)
    if amount is None or (amount.has_unit and not is_money(column)):
        return _not_a_number(cell, column)
    expected = _expected_factor(cell, options, factor)
    if amount.has_unit and expected is not None and money_factor(amount.unit) != expected:
        message_args = {"unit": amount.unit, "expected": unit_called(expected)}
        return CellProblem("sheet-cell-unit", cell.text, message_args)
    return amount.number, has_unit or amount.has_unit


def is_ambiguous_number(
    text: str, column: Field, options: ParseOptions, factor: Decimal | None = None
) -> bool:
    """Return whether the mark in a number such as 52.000 may separate either thousands or decimals.

    With semicolons between the cells, either mark may. In any other file, a comma separates thousands, and a
    point is in doubt only if the column has fewer decimals.
    """
    match = _THOUSAND_OR_FRACTION.fullmatch(text.strip())
    if match is None:
        return False
    digits = match["digits"]
    if not options.has_semicolons:
        is_scaled = is_money(column) and (factor or options.factor) != 1
        was_accepted = options.is_published and text != digits
        return "." in digits and not (is_scaled or was_accepted or number_form(column).fullmatch(digits))
    # A column's bounds, such as a latitude's, can exclude that 49.802 means 49802.
    if not column.has_free_decimals or not is_plain_decimal(text):
        return True
    whole = Decimal(text.replace(".", ""))
    return bool(column.constraints.get("minimum", whole) <= whole <= column.constraints.get("maximum", whole))


def _as_displayed(cell: Cell, number: Decimal, scale: Decimal, column: Field) -> str | None:
    """Return a number that is finer than its column as the cell shows it, if that is to the column's step.

    面积×标准 is 607.0035 and shown as 607.00, which is what was posted and paid.
    """
    step = _ONE if column.type == "integer" else column.step
    displayed = read_amount(cell.text)
    if step is None or displayed is None or abs(displayed.number * scale - number) * 2 > step:
        return None
    return written(displayed.number * scale, column)


def _year_in(cell: Cell, column: Field) -> str:
    """Return the year of a date or month in a column of years, else ""."""
    if Decimal(column.constraints.get("minimum", 0)) < _FIRST_YEAR:
        return ""
    if cell.day is not None:
        return str(cell.day.year)
    words = normalise_label(cell.text)
    try:
        return (read_month(words) or read_day(words, None).isoformat())[:4]
    except ValueError:
        return words.removesuffix("年") if _YEAR.fullmatch(words) else ""


def _expected_factor(cell: Cell, options: ParseOptions, factor: Decimal | None) -> Decimal | None:
    """Return the factor that a unit beside an amount must have; None when any unit is accepted.

    A heading's unit binds all cells below it; the title's unit binds only units added by a number format.
    """
    if factor is None and cell.stored is not None and options.factor != 1:
        return options.factor
    return factor


def _not_a_number(cell: Cell, column: Field) -> CellProblem:
    """Return the problem with a text in a numeric column; a number format may have produced the text."""
    unit = _DIGITS.sub("", normalise_label(cell.exact)).strip("-()")
    if cell.stored is None or not unit:
        return CellProblem("sheet-amount", cell.text)
    return CellProblem("sheet-cell-unit", cell.text, {"unit": unit, "expected": column.unit or _("a number")})


def _zero_or_empty(column: Field) -> str:
    """Return the cell for 「无」: zero in a required column, else empty."""
    zero = written(Decimal(0), column)
    return zero if column.is_required and zero is not None else ""


def _read_date(cell: Cell, column: Field, options: ParseOptions, factor: Decimal | None) -> Answer:
    if cell.day is not None:
        if cell.is_rounded and options.year is not None and options.year != cell.day.year:
            displayed = _("{day} {month_name}").format(month=cell.day.month, day=cell.day.day)
            return CellProblem(
                "sheet-year-unseen", displayed, {"year": cell.day.year, "stated": options.year}
            )
        return cell.day.isoformat()
    try:
        if cell.number is not None:
            return day_of_serial(cell.number, counts_from_1904=options.counts_from_1904).isoformat()
        if is_nothing(cell.text) and not column.is_required:
            return ""
        if _SERIAL.fullmatch(normalise_label(cell.text)):
            serial = Decimal(normalise_label(cell.text))
            return day_of_serial(serial, counts_from_1904=options.counts_from_1904).isoformat()
        return read_day(cell.text, options.year).isoformat()
    except YearMissingError:
        return CellProblem("sheet-date-year", cell.text)
    except ValueError:
        return CellProblem("sheet-date", cell.text)


def _read_boolean(cell: Cell, column: Field, options: ParseOptions, factor: Decimal | None) -> Answer:
    words = {"是": "true", "有": "true", "√": "true", "true": "true", "yes": "true"}
    words |= {"否": "false", "无": "false", "×": "false", "false": "false", "no": "false"}
    standard = words.get(normalise_label(cell.text).lower())
    return standard or CellProblem("cell-type", cell.text, {"expected": _("yes or no"), "example": ""})


def _read_text(cell: Cell, column: Field, options: ParseOptions, factor: Decimal | None) -> Answer:
    text = cell.text if options.keeps_plain else tidy(cell.text)
    if normalise_label(text) in _TOTALS:
        text = normalise_label(text)  # the spaces in 合 计 (total) are only for alignment
    if column.role in ("person", "group"):
        text = _SPACE_BETWEEN_HAN.sub("", text)  # clerks pad a short name, as in 王 五
    if column.names_books:
        return _read_book(text, column, options)
    if "enum" in column.constraints:
        return _read_enum(text, column, options)
    pattern = str(column.constraints.get("pattern", ""))
    if pattern and not re.fullmatch(pattern, text):
        text = _fit_to_pattern(cell, text, column, pattern)
        if cell.kind is Kind.NUMBER and _JANUARY_OR_OCTOBER.fullmatch(cell.text) and text != cell.text:
            return CellProblem("sheet-month-unsure", cell.text, {"year": cell.text[:4]})
    is_right = re.fullmatch(pattern, text) if pattern else _holds_dates(column)
    if cell.kind is Kind.DAY and not is_right:
        return CellProblem("sheet-cell-damaged")
    return text


def _holds_dates(column: Field) -> bool:
    """Return whether a text column holds dates; in other columns a date is a converted code like 3-5."""
    is_named = _DATE_HEADING.search(column.name) or _DAY_LIKE.search(column.example)
    return bool(is_named) and not holds_numbers(column)


def _fit_to_pattern(cell: Cell, text: str, column: Field, pattern: str) -> str:
    """Return the text in the form that its pattern asks for, where only the form differs."""
    # A spreadsheet turns 2026-01 into the first of the month; any other day came from a code like 1-15.
    is_month = cell.day is not None and (cell.day.day == 1 or not holds_numbers(column))
    for form in (
        normalise_label(text),
        read_month(text),
        cell.day.strftime("%Y-%m") if cell.day and is_month else "",
    ):
        if form and re.fullmatch(pattern, form):
            return form
    digits = digits_asked(column)
    # Some programs write every number with a point: 1.0; some people write 1、.
    short = re.sub(r"\.0+$|[.、)]$", "", normalise_label(text)) if digits else ""
    return short.zfill(digits) if short.isascii() and short.isdigit() and len(short) < digits else text


def _read_book(text: str, column: Field, options: ParseOptions) -> str:
    """Return the name of an owner or an account. No name is refused."""
    text = without_number(text)
    if name := options.spellings.get((column.name, normalise_label(text))) or own_name(text, column):
        return name
    standard = _read_enum(text, column, options)
    return standard if isinstance(standard, str) else other_name(text, column)


def _read_enum(text: str, column: Field, options: ParseOptions) -> Answer:
    allowed = column.constraints["enum"]
    words = normalise_label(text)
    for spelling in (text, words, options.spellings.get((column.name, words), "")):
        if spelling in allowed or (spelling and spelling == column.default):
            return str(spelling)
    if listed := listed_word(text, column):
        return listed
    if column.words:
        return text
    if column.role == "category":
        # 慰问费 is not an allowed category, but can mean only one.
        categories = {word for part, word in options.suggested.items() if part in words}
        # A word such as 工资 (wages) fits several categories, and suggests "". The cell then stays empty, and
        # the row's description decides.
        if "" in categories or len(categories) == 1:
            return min(categories)
    if column.role == "entity":
        # 青石村股份经济合作社 is the village's collective.
        spellings = [(part, word) for (name, part), word in options.spellings.items() if name == column.name]
        owners = {
            str(word) for part, word in [*zip(allowed, allowed, strict=True), *spellings] if part in words
        }
        if len(owners) == 1:
            return owners.pop()
    if column.role == "account" and (account := _kind_of_account(words, column)):
        return account
    return CellProblem("cell-enum", text, {"allowed": join_list(allowed)})


def _kind_of_account(name: str, column: Field) -> str:
    """Return the kind of account that a name ends with, such as 银行 (bank) for 邮储银行; else ""."""
    spellings = {word: str(word) for word in column.constraints["enum"]} | dict(column.spellings)
    kinds = {word for part, word in spellings.items() if part in name}
    # A single character before the kind is not a name, and may be a negation: 非现金 (not cash).
    ending = without_brackets(name)[0][2:]
    is_named = not name.isascii() and ending.endswith(tuple(spellings))
    return kinds.pop() if is_named and len(kinds) == 1 else ""


def tidy(text: str) -> str:
    """Return a text without spaces at its ends and with its lines joined."""
    text = text.strip().strip("\u3000")
    return re.sub(r"\s*[\r\n]+\s*", " ", text) if "\n" in text or "\r" in text else text


_READERS: Mapping[str, Callable[[Cell, Field, ParseOptions, Decimal | None], Answer]] = {
    "number": _read_number,
    "integer": _read_number,
    "date": _read_date,
    "boolean": _read_boolean,
    "string": _read_text,
}

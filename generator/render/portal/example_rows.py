"""Generates example rows for a blank form from its schema."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date, timedelta
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.row_arithmetic import CreditCode
from generator.check.arithmetic.totals import Total
from generator.check.row_rules import Overlaps, Repeated
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.english_examples import english_example
from generator.core.values.item import DisclosureItem, Field
from generator.read.formats.cells.amounts import is_plain_decimal, written
from generator.render.parts.page_language import is_english_page

_LAST_DIGITS = lazy_regex(r"(.*?)([0-9]+)([^0-9]*)")
# The 31 characters of an organisation's unified social credit code, in order of their values.
_CODE_ALPHABET = "0123456789ABCDEFGHJKLMNPQRTUWXY"
# Turns a Chinese ordinal or direction into another: 甲 (A) into 乙 (B), 一 into 二, 东 (east) into 西 (west).
_NEXT = str.maketrans("甲乙丙丁一二三四东西南北", "乙丙丁戊二三四五西东北南")


def example_rows(item: DisclosureItem) -> tuple[dict[str, str], dict[str, str]]:
    """Return two example rows: the schema's examples, and a row that could follow them."""
    first = {column.name: _example(column) for column in item.schema.fields}
    second = dict(first)
    for column in item.schema.fields:
        if column.type == "date":
            second[column.name] = _next_day(first[column.name])
    total = item.check(Total)
    if total and total.label in second:
        # In a table that needs a total, the second row is that total.
        second[total.label] = total.total
    _make_distinct(item, first, second)
    if item.has_check(RunningBalance):
        _continue_ledger(item, first, second)
    return first, second


def _make_distinct(item: DisclosureItem, first: Mapping[str, str], second: dict[str, str]) -> None:
    """Change the cells that must not repeat: keys, voucher numbers, and those that suggest a duplicate."""
    codes = {rule.column for rule in item.rules(CreditCode) if not rule.part}
    for column in item.schema.fields:
        name = column.name
        is_key = name in item.schema.primary_key or column.constraints.get("unique")
        if (is_key or column.role == "voucher") and second[name] == first[name]:
            second[name] = _next_code(first[name]) if name in codes else _next_key(column, first[name])
    keys = [rule.columns for rule in item.rules(Repeated) if not rule.part]
    keys += [rule.by for rule in item.rules(Overlaps) if not rule.part]
    for names in keys:
        if all(first[name] == second[name] for name in names):
            name = next((name for name in reversed(names) if first[name]), names[-1])
            second[name] = _next_key(item.schema.field_named(name), first[name])


def _next_day(text: str) -> str:
    """Return the day after ``text``; ``text`` itself where there is none."""
    try:
        return (date.fromisoformat(text) + timedelta(days=1)).isoformat()
    except (ValueError, OverflowError):
        return text


def _next_code(text: str) -> str:
    """Return the unified social credit code with the next serial number and a valid check character."""
    if len(text) != 18 or not text[16].isdigit() or not set(text) <= set(_CODE_ALPHABET):
        return text
    body = f"{text[:16]}{(int(text[16]) + 1) % 10}"
    total = sum(_CODE_ALPHABET.index(character) * 3**index % 31 for index, character in enumerate(body))
    return body + _CODE_ALPHABET[-total % 31]


def _example(column: Field) -> str:
    if column.is_numeric and is_plain_decimal(column.example):
        return written(Decimal(column.example), column) or column.example
    if column.example:
        return column.example
    allowed = column.constraints.get("enum", ())
    return str(allowed[0]) if column.is_required and allowed else ""


def _next_key(column: Field, text: str) -> str:
    """Return a valid key value that follows ``text``; ``text`` itself where nothing else fits."""
    allowed = list(column.constraints.get("enum", ()))
    if allowed:
        index = allowed.index(text) + 1 if text in allowed else 0
        return str(allowed[index % len(allowed)])
    if not text:
        return text
    if is_english_page():
        return _next_english_key(text)
    if numbered := _with_next_number(text):
        return numbered
    # The name of a village is followed by another made-up one.
    if text.endswith("村"):
        return "河心村"
    substituted = text.translate(_NEXT)
    key = substituted if substituted != text else f"{text}（二）"
    pattern = str(column.constraints.get("pattern", ""))
    return text if pattern and not re.fullmatch(pattern, key) else key


def _next_english_key(text: str) -> str:
    """Return the key that follows the English version of the example ``text``."""
    english = english_example(text)
    return _with_next_number(english) or (english and f"{english} 2")


def _with_next_number(text: str) -> str:
    """Return ``text`` with its last number increased by one; "" if it has no number."""
    digits = _LAST_DIGITS.fullmatch(text)
    if digits is None:
        return ""
    return f"{digits[1]}{int(digits[2]) + 1:0{len(digits[2])}d}{digits[3]}"


def _continue_ledger(item: DisclosureItem, first: Mapping[str, str], second: dict[str, str]) -> None:
    """Make the second row of a ledger continue the first, with the correct balance."""
    schema = item.schema
    income, expense, balance = (schema.name_of(role) for role in ("income", "expense", "balance"))
    if income is None or expense is None or balance is None or not is_plain_decimal(first[balance]):
        return
    kind = schema.name_of("category")
    summary_column = schema.name_of("lead")
    # The second entry is an office expense (办公费): "paid for printing paper".
    if kind is not None and "办公费" in schema.field_named(kind).constraints.get("enum", ()):
        second |= {kind: "办公费", income: "", expense: "120.00"}
        if summary_column is not None:
            second[summary_column] = "付打印纸款"
    if not all(is_plain_decimal(second[name] or "0") for name in (income, expense)):
        return
    change = Decimal(second[income] or 0) - Decimal(second[expense] or 0)
    second[balance] = written(Decimal(first[balance]) + change, schema.field_named(balance)) or ""

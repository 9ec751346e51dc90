"""Reads and writes the private files that name each ledger entry's parties: payee, handler and approver.

Each line repeats the date, amount and description of its entry, and is matched to the ledger by those values,
so it survives renumbering. The row number only distinguishes otherwise equal entries.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

from generator.core.config.folder_names import item_file
from generator.core.language.languages import ENGLISH
from generator.core.language.narrow_marks import is_without_chinese
from generator.core.values.erased_marks import has_erased_mark
from generator.core.values.names import names_in
from generator.core.values.table import Table
from generator.read.folders.stored_files import PARTIES_SUFFIX
from generator.read.formats.cells.amounts import is_nothing, read_amount
from generator.read.formats.cells.date_parser import read_stored_day
from generator.read.formats.cells.header_names import PARTY_COLUMNS
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.cells.party_headings import PAYEE, PAYER, PLACES, party_headed
from generator.read.formats.csv_text import format_csv, headed_rows
from generator.read.formats.side_files import known_headings, language_of_file, side_file

# Row number, date, description and amount, followed by the parties.
HEADER = ("序号", "日期", "摘要", "金额", *PARTY_COLUMNS)
# The columns for the former payee, handler and approver, whose names a later import replaced. They are
# written only if a name was replaced.
_FORMER = ("原对方", "原经办人", "原审批人")
_ENGLISH_MARKS = str.maketrans({"、": ", ", "（": " (", "）": ")"})


class Parties(NamedTuple):
    """The parties to a ledger entry, each "" if not named. For income, ``payee`` holds the payer."""

    payee: str = ""
    handler: str = ""
    approver: str = ""


NOBODY = Parties()


class EntryKey(NamedTuple):
    """The values that match a line of parties to its ledger entry; ``amount`` is the income or expense."""

    number: str
    day: date | None
    summary: str
    amount: Decimal | None


class PartyLine(NamedTuple):
    """One line of a .parties.csv file: the key of a ledger entry, and the parties to that entry."""

    key: EntryKey
    parties: Parties
    line: int = 0
    former: Parties = NOBODY


def parties_path(private: Path, village: str, item: str, stem: str) -> Path:
    """Return the path of a ledger's .parties.csv; ``village`` is a folder below ``private``."""
    return item_file(private / village / item / f"{stem}{PARTIES_SUFFIX}")


def party_name(text: str) -> str:
    """Normalise a name to one line without a formula prefix; return "" for a dash or an erased name."""
    return "" if is_nothing(text) or has_erased_mark(text) else " ".join(text.split()).lstrip("=+-@ ")


def joined_names(place: int, names: Iterable[str]) -> str:
    """Join the names from several columns into one value for the field of ``Parties`` at index ``place``.

    For the payee (index 0), all names after the first go in brackets.
    """
    first, *others = dict.fromkeys(filter(None, names)) or [""]
    if place or not others:
        return "、".join((first, *others))
    return f"{first}（{'、'.join(others)}）"


def read_party_lines(content: bytes, year: int) -> list[PartyLine] | None:
    """Parse a .parties.csv file, perhaps hand-edited; None unless it has date, amount and party columns."""
    headed = headed_rows(content, _is_heading)
    if headed is None:
        return None
    rows, top = headed
    headings = _headings(rows[top])
    named = sorted((party, index) for index, cell in enumerate(rows[top]) if (party := party_headed(cell)))
    columns = [[headings.index(name)] if name in headings else [] for name in HEADER[:4]]
    # The columns of the payee, the handler, the approver and the payer; see ``party_headings``.
    kinds = ((0, PAYEE), (1,), (2,), (PAYER,))
    columns += [[index for (_rank, party), index in named if party in kind_parties] for kind_parties in kinds]
    columns += [[headings.index(name)] if name in headings else [] for name in _FORMER]
    body = enumerate(rows[top + 1 :], start=top + 2)
    return [_line(cells, columns, line, year) for line, cells in body if any(map(str.strip, cells))]


def _is_heading(row: Sequence[str]) -> bool:
    return {"日期", "金额"} <= set(_headings(row)) and any(map(party_headed, row))


def _headings(row: Sequence[str]) -> list[str]:
    return known_headings([without_brackets(cell)[0] for cell in row], (*HEADER, *_FORMER))


def _line(cells: Sequence[str], columns: Sequence[Sequence[int]], line: int, year: int) -> PartyLine:
    texts = [[cells[index].strip() for index in places if index < len(cells)] for places in columns]
    number, written, summary, money = map("".join, texts[:4])
    payee, handler, approver, payer = (
        joined_names(index, map(party_name, party_texts))
        for index, party_texts in zip(PLACES[:4], texts[4:8], strict=True)
    )
    try:
        day = read_stored_day(written, year)
    except ValueError:
        day = None
    amount = read_amount(money)
    key = EntryKey(number, day, summary, amount.number if amount else None)
    former = Parties(*(_tidy_former_names("".join(former_texts)) for former_texts in texts[8:]))
    return PartyLine(key, Parties(payee or payer, handler, approver), line, former)


def _tidy_former_names(cell: str) -> str:
    separator = _former_separator(cell)
    return separator.join(filter(None, map(party_name, cell.split(separator))))


def _former_separator(cell: str) -> str:
    return "；" if "；" in cell else "; "


def names_to_store(name: str, last: str, former: str, language: str) -> tuple[str, str]:
    """Return the cells for a party and its ``former`` names, when an import gives ``name`` after ``last``.

    An English county gets English punctuation. A name that differs only in that respect is not replaced.
    """
    is_english = language == ENGLISH
    if is_english:
        name = _with_english_marks(name)
        if name == _with_english_marks(last):
            return last, former
    names = (*former.split(_former_separator(former)), "" if last == name else last)
    separator = "; " if is_english else "；"
    return name, separator.join(dict.fromkeys(filter(None, names)))


def _with_english_marks(names: str) -> str:
    """Return the result of ``joined_names`` with English punctuation, unless a name is Chinese."""
    return names.translate(_ENGLISH_MARKS) if is_without_chinese(names) else names


def party_content(lines: Iterable[PartyLine], stored: bytes, county_language: str) -> bytes:
    """Serialise ``lines`` as a .parties.csv file, in the language of the ``stored`` one if there is one."""
    rows = [(*line.key, *line.parties, *line.former) for line in lines]
    header = (*HEADER, *_FORMER) if any(any(row[len(HEADER) :]) for row in rows) else HEADER
    language = language_of_file(stored, "日期", county_language)
    return side_file(header, (row[: len(header)] for row in rows), language)


def former_lines(lines: Sequence[PartyLine]) -> list[PartyLine]:
    """Return ``lines`` with the former names in place of the current ones; [] if no name was replaced."""
    if not any(any(line.former) for line in lines):
        return []
    return [PartyLine(line.key, line.former, line.line) for line in lines]


def with_party_columns(ledger: bytes, table: Table, lines: Sequence[PartyLine], language: str) -> bytes:
    """Return the CSV file ``ledger`` with the parties under headings in ``language``.

    ``table`` is the parsed form of ``ledger``.
    """
    named = fit_lines(lines, entry_keys(table))[0]
    head, *rows = filter(None, csv.reader(io.StringIO(ledger.decode("utf-8-sig"), newline="")))
    body = ((*row, *named.get(index, Parties())) for index, row in enumerate(rows))
    return format_csv([(*head, *names_in(language).columns(HEADER[4:])), *body]).encode()


def entry_keys(table: Table) -> list[EntryKey]:
    """Return the key of each row of a ledger; one without income or expense has no amount."""
    schema = table.schema
    empty = [None] * len(table)
    names = (*(schema.primary_key[:1] or [""]), *map(schema.name_of, ("date", "lead", "income", "expense")))
    columns = [table.values.get(name or "", empty) for name in names]
    keys = []
    for number, day, summary, income, expense in zip(*columns, strict=True):
        amount = income or expense or None
        keys.append(EntryKey(str(number or ""), day, summary or "", amount))
    return keys


def fit_lines(lines: Sequence[PartyLine], keys: Sequence[EntryKey]) -> tuple[dict[int, Parties], list[int]]:
    """Match the lines of a .parties.csv file to the ledger rows that have ``keys``.

    Returns the parties by row index, and the numbers of the lines that match no row or are ambiguous.

    A line that names nobody appears in neither result.
    """
    rows: dict[tuple[object, ...], dict[str, int]] = {}
    for index, key in enumerate(keys):
        if key.amount and key.day:
            for summary in {normalise_label(key.summary), ""}:
                rows.setdefault((key.day, key.amount, summary), {})[key.number.lstrip("0")] = index
    groups: dict[tuple[object, ...], list[PartyLine]] = {}
    for line in lines:
        groups.setdefault((line.key.day, line.key.amount, normalise_label(line.key.summary)), []).append(line)
    claims: dict[int, list[PartyLine]] = {}
    for description, group in groups.items():
        alike = rows.get(description, {})
        if len(group) == len(alike) == 1 and (group[0].key.summary or not group[0].key.number):
            claims.setdefault(next(iter(alike.values())), []).append(group[0])
        elif all(line.key.number.lstrip("0") in alike for line in group):
            for line in group:
                claims.setdefault(alike[line.key.number.lstrip("0")], []).append(line)
    fitted = {index: group[0] for index, group in claims.items() if len(group) == 1}
    used = {line.line for line in fitted.values()}
    unfit = [line.line for line in lines if any(line.parties) and line.line not in used]
    return {index: line.parties for index, line in fitted.items() if any(line.parties)}, unfit

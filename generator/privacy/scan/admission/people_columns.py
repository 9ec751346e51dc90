"""The one test for a list of people: it finds the columns whose values are private persons' names.

A heading or title can only excuse names, by saying that they are officers'. The names in a text that has no
table count as one column without a heading.

To "excuse" names is to accept them as public. A title or heading "announces" people if it says that private
persons follow, as 姓名 (name) does.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from enum import Enum, auto
from functools import cache, lru_cache
from typing import NamedTuple

from generator.core.config.catalogue.forbidden_columns import is_money_heading, is_person_heading
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.name_cells import may_be_names, name_in_entry, names_in_cell
from generator.privacy.detectors.officers import is_job_title, is_officers_label
from generator.privacy.scan.admission.file_lines import FileLine
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.party_headings import names_private_party

# This many names are a list, whatever is beside them.
FEWEST_NAMES = 3
_LONGEST_LABEL = 40
_CONTACT = MeaningWords("contact")
_MONEY = lazy_regex(r"[¥￥$£€]\s?\d|\d\s?(?:元|yuan)")
# A figure that ends a line of text, and is neither a year nor a phone number.
_BARE_SUM = lazy_regex(r"(?<![\d.:/-])(?!(?:19|20)\d\d$)\d{2,6}(?:\.\d+)?$")
_PAYMENT_HEADING = lazy_regex(r"补[助贴]|津贴|\b(?:income|expense|paid|payment|sum|yuan|allowance|subsidy)")
_PLACE_HEADING = lazy_regex(
    "地[点名块]|位置|片区|区域|自然村|村[庄名]|\\b(?:place|location|site|area|hamlet|village|township)s?\\b"
)
# The last characters of typical place names, such as 村 (village), 镇 (town) and 桥 (bridge).
_PLACE_ENDINGS = frozenset("村镇乡组队社湾坝沟坪岭坡庄屯寨洼路街巷桥岗塘冲堡营嘴垭口河溪场渠库")


class PeopleColumn(NamedTuple):
    """A column that holds the names of private persons."""

    heading: str
    line: int | None  # the line of the first name
    names: frozenset[str]
    has_figures: bool  # whether a name is beside a figure
    is_list: bool  # whether there are enough names to call them a list, wherever they are


class _Section(Enum):
    """Whom the last title or row of headings announced."""

    NOBODY = auto()
    OFFICERS = auto()
    PRIVATE_PERSONS = auto()


@dataclass(slots=True)
class _Column:
    line: int | None = None
    names: set[str] = field(default_factory=set)
    with_figures: set[str] = field(default_factory=set)
    officers: set[str] = field(default_factory=set)
    places: set[str] = field(default_factory=set)
    is_announced: bool = False


def people_columns(
    lines: Iterable[FileLine], is_excused: Callable[[str], bool], *, is_ledger: bool = False
) -> Iterator[PeopleColumn]:
    """Yield the columns of private persons, except those whose heading ``is_excused``."""
    finder = _ColumnFinder(is_excused, is_ledger=is_ledger)
    for line in lines:
        finder.read(line)
    for heading, column in finder.columns.items():
        # Some places are written like names, and some posts are unknown, so the whole column decides.
        if len(column.names) <= len(column.officers) or len(column.names) < len(column.places):
            continue
        fewest_with_figures = 1 if column.is_announced or announces_people(heading) else 2
        is_list = len(column.names) >= FEWEST_NAMES or len(column.with_figures) >= fewest_with_figures
        yield PeopleColumn(heading, column.line, frozenset(column.names), bool(column.with_figures), is_list)


def announces_people(heading: str) -> bool:
    """Return whether a heading says that private persons follow."""
    if len(heading) > _LONGEST_LABEL:
        return False
    return is_person_heading(heading) or names_private_party(heading.removesuffix("s"))


class _ColumnFinder:
    """Collects the names of a file by column, line after line."""

    def __init__(self, is_excused: Callable[[str], bool], *, is_ledger: bool) -> None:
        self.columns: dict[str, _Column] = {}
        self._is_excused = cache(is_excused)
        self._is_judged = cache(self._judges)
        self._is_ledger = is_ledger
        # Titles are judged only when a name follows them, because most files have none.
        self._titles: list[FileLine] = []
        self._section = _Section.NOBODY

    def _judges(self, heading: str) -> bool:
        """Return whether names below a heading count as those of private persons."""
        if self._is_excused(heading):
            return False
        # The contact for a payment is the other party's, and not one of the village's officers.
        if self._is_ledger and _CONTACT.is_all_of(heading):
            return True
        return not _excuses_names(heading)

    def read(self, line: FileLine) -> None:
        has_names = False
        for heading, cell in line.headed_cells():
            if may_be_names(cell) and self._is_judged(heading):
                has_names |= self._read_cell(line, heading, cell)
        if has_names:
            return
        if line.text and (name := name_in_entry(line.text)):
            heading = "".join(line.headings[:1])
            if self._is_judged(heading):
                self._add(line, heading, {name}, has_figure=True)
        elif not any(cell[:1].isdigit() for cell in line.cells):
            self._titles.append(line)

    def _read_cell(self, line: FileLine, heading: str, cell: str) -> bool:
        """Add a cell to its column, and return whether it holds names."""
        if heading and cell.strip()[-1:] in _PLACE_ENDINGS:
            self.columns.setdefault(heading, _Column()).places.add(cell)
        names = names_in_cell(cell)
        if names:
            self._add(line, heading, set(names), has_figure=_has_figure(line))
        return bool(names)

    def _add(self, line: FileLine, heading: str, names: set[str], *, has_figure: bool) -> None:
        column = self.columns.setdefault(heading, _Column())
        section = self._current_section()
        # A post in one of a record's own columns says nothing about the people in its other columns.
        labels = [cell for other, cell in line.headed_cells() if not self._is_excused(other)]
        if any(map(is_job_title, labels)):
            # An officer's name counts towards excusing its whole column. In a text, which has no columns, it
            # excuses the names up to the next title.
            if heading:
                column.officers |= names
            else:
                self._section = _Section.OFFICERS
            return
        is_of_officers = section is _Section.OFFICERS or any(map(is_officers_label, labels[:1]))
        if is_of_officers and not _has_money(line):
            return
        column.line = column.line or line.number
        column.names |= names
        column.is_announced |= section is _Section.PRIVATE_PERSONS
        if has_figure:
            column.with_figures |= names

    def _current_section(self) -> _Section:
        for title in self._titles:
            self._section = _section_after(title, self._section)
        self._titles.clear()
        return self._section


@lru_cache(maxsize=1_024)
def _excuses_names(heading: str) -> bool:
    """Return whether a heading is that of officers or of places."""
    if not heading or names_private_party(heading):
        return False
    return is_officers_label(heading) or _PLACE_HEADING.search(heading.lower()) is not None


def _section_after(line: FileLine, section: _Section) -> _Section:
    """Return whom the lines below a line without names are about."""
    cells = [cell for cell in line.cells if cell.strip()]
    if len(cells) == 1 and len(cells[0]) <= _LONGEST_LABEL and not line.text.endswith((".", "。")):
        if is_officers_label(cells[0]):
            return _Section.OFFICERS
        return _Section.PRIVATE_PERSONS if announces_people(cells[0]) else _Section.NOBODY
    if section is _Section.NOBODY and any(map(announces_people, cells)):
        return _Section.PRIVATE_PERSONS
    return section


def _has_figure(line: FileLine) -> bool:
    return any(map(read_amount, line.cells)) or _has_money(line)


def _has_money(line: FileLine) -> bool:
    if line.text and _BARE_SUM.search(line.text):
        return True
    for heading, cell in line.headed_cells():
        is_of_money = is_money_heading(heading) or _PAYMENT_HEADING.search(heading.lower())
        if _MONEY.search(cell) or (is_of_money and read_amount(cell)):
            return True
    return False

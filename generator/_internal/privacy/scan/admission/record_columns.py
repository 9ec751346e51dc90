"""Tells a record's own columns, which pages show, from those that only the history would keep."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from functools import cache

from generator._internal.formats.cells.amounts import is_nothing, read_amount
from generator._internal.formats.cells.header_names import SERIAL
from generator._internal.formats.cells.party_headings import names_private_party
from generator._internal.privacy.scan.admission.county_layout import CountyLayout
from generator._internal.privacy.scan.admission.file_lines import Line
from generator._internal.privacy.scan.admission.people_columns import PeopleColumn, people_columns
from generator._internal.privacy.scan.admission.schema_file import SchemaFile, heading_word

_HEAD_ROWS = 60
_LONGEST_HEADING = 30


class RecordColumns:
    """The columns of an item's ``versions``. ``mapped`` returns the further headings that a village saved."""

    def __init__(
        self, versions: Sequence[SchemaFile], layout: CountyLayout, mapped: Callable[[], Collection[str]]
    ) -> None:
        self._versions = versions
        self._layout = layout
        self._mapped = cache(mapped)

    def has_column(self, heading: str) -> bool:
        """Return whether a heading or key is one of the item's own, or is mapped to one."""
        return any(schema.has_column(heading) for schema in self._versions) or heading in self._mapped()

    def is_of_item(self, lines: Sequence[Line]) -> bool:
        """Return whether a file is a record of the item, and not just a table saved in its folder."""
        headings = list(dict.fromkeys(heading for line in lines for heading in line.headings))
        newest = self._versions[-1]
        # A ledger or a document may leave out most of its required columns, so one that no list has will do.
        if newest.is_ledger or newest.is_document:
            return any(map(self._is_particular, headings))
        return any(schema.fits(headings) for schema in self._versions) or bool(self._mapped())

    def of_people(self, lines: Sequence[Line]) -> Iterator[PeopleColumn]:
        """Yield the columns of private persons that pages would not show as one of the item's texts."""
        is_of_item = cache(lambda: self.is_of_item(lines))

        def is_excused(heading: str) -> bool:
            if self._holds_figures(heading):
                return False
            if any(schema.is_for_office_use(heading) for schema in self._versions):
                return True
            return self.has_column(heading) and is_of_item()

        for column in people_columns(lines, is_excused):
            # A single name among dates or amounts is a signature, or a mistake that the checks report.
            if column.is_list or (column.has_figures and not self._holds_figures(column.heading)):
                yield column

    def _holds_figures(self, heading: str) -> bool:
        return any(schema.holds_figures(heading) for schema in self._versions)

    def _is_particular(self, heading: str) -> bool:
        if self.has_column(heading):
            return heading not in SERIAL and heading_word(heading) not in self._layout.list_words
        # A tally may give its votes in a column for each polling station.
        from generator._internal.records.elections.stations import is_station_heading

        return is_station_heading(heading)


def party_headings(lines: Sequence[Line], versions: Sequence[SchemaFile]) -> list[str]:
    """Return the headings such as 收款人 (payee) that have something below them, except the item's own."""
    headings = []
    for index, line in enumerate(lines[:_HEAD_ROWS]):
        if not line.is_table_row or any(map(read_amount, line.cells)):
            continue
        for position, heading in enumerate(line.cells):
            if _is_party_heading(heading) and _has_values(lines[index + 1 :], heading, position):
                headings.append(heading)
    own = {word for schema in versions for word in schema.column_words} if headings else set()
    return [heading for heading in dict.fromkeys(headings) if heading_word(heading) not in own]


def _is_party_heading(text: str) -> bool:
    """Return whether a cell may head a column of private parties; 收款人： is a place to sign."""
    return len(text) < _LONGEST_HEADING and not text.endswith((":", "：")) and names_private_party(text)


def _has_values(lines: Sequence[Line], heading: str, position: int) -> bool:
    for line in lines:
        # The entries of a YAML table and the rows of a workbook leave out their empty cells.
        index = line.headings.index(heading) if heading in line.headings else position
        if any(cell.strip() and not is_nothing(cell) for cell in line.cells[index : index + 1]):
            return True
    return False

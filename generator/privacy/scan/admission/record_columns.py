"""Separates a record's own columns, which pages show, from those that only the history would keep."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from functools import cache, lru_cache
from itertools import filterfalse

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.privacy.detectors.name_cells import may_be_names, may_be_person, names_in_cell
from generator.privacy.detectors.officers import is_officers_label
from generator.privacy.detectors.person_names import names_person
from generator.privacy.scan.admission.county_layout import CountyLayout
from generator.privacy.scan.admission.file_lines import FileLine
from generator.privacy.scan.admission.people_columns import (
    FEWEST_NAMES,
    PeopleColumn,
    people_columns,
)
from generator.privacy.scan.admission.schema_file import SchemaFile, heading_word
from generator.read.formats.cells.amounts import is_nothing, read_amount
from generator.read.formats.cells.header_names import SERIAL
from generator.read.formats.cells.party_headings import ANY_NAME, names_private_party
from generator.read.tables.posts import is_bare_post, standard_post

_HEAD_ROWS = 60
_LONGEST_HEADING = 30
# In bytes of UTF-8, with room for a note such as the group.
_LONGEST_NAME = 30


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

    def is_of_item(self, lines: Sequence[FileLine]) -> bool:
        """Return whether a file is a record of the item, and not just a table saved in its folder."""
        headings = list(dict.fromkeys(heading for line in lines for heading in line.headings))
        newest = self._versions[-1]
        # A ledger or a document may omit most required columns, so one column that no list has is enough.
        if newest.is_ledger or newest.is_document:
            return any(map(self._is_particular, headings))
        return any(schema.fits(headings) for schema in self._versions) or bool(self._mapped())

    def of_people(self, lines: Sequence[FileLine]) -> Iterator[PeopleColumn]:
        """Yield the columns of private persons that pages would not show as one of the item's texts."""
        is_of_item = cache(lambda: self.is_of_item(lines))

        def is_excused(heading: str) -> bool:
            if self._holds_figures(heading):
                return False
            if any(schema.is_for_office_use(heading) for schema in self._versions):
                return True
            if self._versions[-1].has_candidates and _is_post(heading):
                # The reader publishes the names below a post as its candidates.
                return True
            return self.has_column(heading) and is_of_item()

        for column in people_columns(lines, is_excused, is_ledger=self._versions[-1].is_ledger):
            # A single name among dates or amounts is a signature, or a mistake that the checks report.
            if column.is_list or (column.has_figures and not self._holds_figures(column.heading)):
                yield column

    def named_entries(self, lines: Sequence[FileLine]) -> Iterator[PeopleColumn]:
        """Yield the column that describes a table's rows, if most of them are described by a name alone.

        Such a table is a list of people under the headings of a record.
        """
        if self._versions[-1].is_document:
            return
        columns: dict[str, list[tuple[int | None, str]]] = {}
        for line in lines:
            for heading, cell in line.headed_cells():
                if heading and cell != heading:
                    columns.setdefault(heading, []).append((line.number, cell))
        for heading, cells in columns.items():
            short = [(number, cell) for number, cell in cells if _is_as_short_as_a_name(cell)]
            if not _is_most(len(short), len(cells)) or not self._describes_rows(heading):
                continue
            named = [(number, cell) for number, cell in short if names_in_cell(cell)]
            names = frozenset(cell for _number, cell in named)
            # Among names that are certain, a word that begins with a surname is a name too.
            likely = [cell for _number, cell in short if cell in names or names_person(cell)]
            if len(names) >= FEWEST_NAMES and _is_most(len(likely), len(cells)):
                yield PeopleColumn(heading, named[0][0], names, has_figures=True, is_list=True)

    def _describes_rows(self, heading: str) -> bool:
        """Return whether a column says what each row is, in an item that is not about officers."""
        field = self._versions[-1].field_called(heading)
        if field is None:
            return heading in self._mapped()
        return field.role == "lead" and not is_person_heading(field.name) and field.name != ANY_NAME

    def _holds_figures(self, heading: str) -> bool:
        return any(schema.holds_figures(heading) for schema in self._versions)

    def _is_particular(self, heading: str) -> bool:
        if self.has_column(heading):
            return heading not in SERIAL and heading_word(heading) not in self._layout.list_words
        # A tally may give its votes in a column for each polling station.
        from generator.read.documents.elections.stations import is_station_heading

        return is_station_heading(heading)


def _is_post(heading: str) -> bool:
    return is_bare_post(standard_post(heading.removesuffix("s")))


def _is_as_short_as_a_name(cell: str) -> bool:
    return len(cell.encode()) <= _LONGEST_NAME and may_be_names(cell)


def _is_most(count: int, total: int) -> bool:
    return count >= FEWEST_NAMES and 2 * count > total


def party_headings(lines: Sequence[FileLine], versions: Sequence[SchemaFile]) -> list[str]:
    """Return the headings such as 收款人 (payee) that may have a person below them, except the item's own."""
    headings = []
    for index, line in enumerate(lines[:_HEAD_ROWS]):
        # Amounts are usually in the last columns.
        if not line.is_table_row or any(map(read_amount, reversed(line.cells))):
            continue
        for position, heading in enumerate(line.cells):
            if _is_party_heading(heading) and _may_have_person(lines[index + 1 :], heading, position):
                headings.append(heading)
    schema_words = {word for schema in versions for word in schema.column_words} if headings else set()
    return [heading for heading in dict.fromkeys(headings) if heading_word(heading) not in schema_words]


@lru_cache(maxsize=1_024)
def _is_party_heading(text: str) -> bool:
    """Return whether a cell may head a column of private parties; 收款人： is a place to sign."""
    return len(text) < _LONGEST_HEADING and not text.endswith((":", "：")) and names_private_party(text)


def _is_signature_line(line: FileLine) -> bool:
    """Return whether a row has no figure, and begins with a label such as 制表 (prepared by)."""
    if any(map(str.isdigit, "".join(line.cells))):
        return False
    first = next(filter(str.strip, line.cells), "")
    return is_officers_label(first.replace("：", ":").partition(":")[0])


def _may_have_person(lines: Sequence[FileLine], heading: str, position: int) -> bool:
    """Return whether an entry has a person below a heading, which is at ``position`` in its own row."""
    is_of_table = any(heading in line.headings for line in lines)
    for line in filterfalse(_is_signature_line, lines):
        # The entries of a YAML table and the rows of a workbook leave out their empty cells.
        if is_of_table:
            cell = dict(line.headed_cells()).get(heading, "").strip()
        else:
            cell = "".join(line.cells[position : position + 1]).strip()
        if cell and not is_nothing(cell) and may_be_person(cell):
            return True
    return False

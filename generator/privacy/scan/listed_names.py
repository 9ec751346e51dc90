"""Finds the names of listed persons in a reason or note about their list.

The list expires, but the reason stays in the history.

A "list" is a private table of people, such as the recipients of a subsidy. The "register" is a village's
publications.csv, whose column 项目 names the item.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_folders
from generator.core.values.finding import Severity
from generator.core.values.item import TableSchema
from generator.privacy.detectors.masking import without_any_name
from generator.privacy.detectors.person_names import names_person
from generator.privacy.leaks import LISTED_NAME, Leak
from generator.read.folders.source_file import read_bytes
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.decode_text import searchable_texts
from generator.read.formats.side_files import named_cells
from generator.read.registers.publications_file import NOTE, item_by_name


def persons_in(content: bytes, schema: TableSchema) -> list[str] | None:
    """Return the cells in a list's column of persons; None if that column cannot be found."""
    person = schema.name_of("person")
    headings = (person, *schema.field_named(person).aliases) if person else ()
    for heading in headings:
        if (rows := named_cells(content, [heading])) is not None:
            return [name for _line, (name,) in rows]
    return None


def names_listed(text: str, content: bytes, schema: TableSchema) -> bool:
    """Return whether ``text`` names a person on the list in ``content``.

    Where the list's column of persons cannot be found, whatever looks like a name counts.
    """
    if not (schema.name_of("person") and content and text):
        return False
    persons = persons_in(content, schema)
    if persons is not None:
        names = list(map(normalise_label, persons))
    elif without_any_name(text) != text:
        return True
    else:
        words = re.findall(r"\w+", "\n".join(searchable_texts(content)))
        names = list(filter(names_person, words))
    label = normalise_label(text)
    return any(len(name) > 1 and name in label for name in names)


def notes_in(register: bytes) -> list[tuple[int, list[str]]]:
    """Return line, item and note of the lines of a register that have a note."""
    return [row for row in named_cells(register, ("项目", NOTE)) or () if row[1][1]]


def listed_name_leaks(
    notes: Sequence[tuple[int, list[str]]], file: str, folder: str, config: CountyConfig, severity: Severity
) -> Iterator[Leak]:
    """Yield a leak for each of the ``notes`` that names a person on a list of its item, of any period.

    ``folder`` is the village's. Only the lists that this machine still holds can be compared.
    """
    private = config.settings.private_content
    if private is None or not notes:
        return
    items = item_by_name(config.catalogue)
    for line, (title, note) in notes:
        if title not in items:
            continue
        item = config.catalogue.versions[items[title]][-1]
        if not item.is_private:
            continue
        folders = item_folders(private / folder / item.name)
        lists = (path for stored_in in folders for path in stored_in.glob("*.[cC][sS][vV]"))
        for path in filter(Path.is_file, lists):
            content = read_bytes(str(path), "")
            if isinstance(content, bytes) and names_listed(note, content, item.schema):
                yield Leak(file, LISTED_NAME, severity, line, NOTE)
                break

"""Reads and writes mappings/<township>/<village>.yaml, the column mappings that clerks confirmed.

The mappings of a township (_township.yaml) and of the county (_county.yaml) apply to all their villages.
A mapping's ``constants`` are values that fill a whole column which the sheet lacks.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from pathlib import Path

from generator._internal.config.config_reader import Section, load_section
from generator._internal.config.permissions import MAPPINGS
from generator._internal.formats.bank.statement_names import COLUMN_NAMES, STATEMENT
from generator._internal.formats.cells.header_names import ColumnMapping
from generator._internal.messages import _
from generator._internal.model.item import DisclosureItem
from generator._internal.records.find_files import LEDGER
from generator._internal.records.party_file import HEADER

FOLDER = MAPPINGS


def confirmed_path(root: Path, folder: str) -> Path:
    """Return the mapping file of the village in ``folder``.

    Mappings are stored outside site_config: a saved heading changes no page, and must not cause a
    rebuild of every village.
    """
    return root / FOLDER / f"{folder}.yaml"


def load_confirmed(
    root: Path, folder: str, items: Mapping[str, tuple[DisclosureItem, ...]]
) -> dict[str, ColumnMapping]:
    """Return the saved mappings of a village by item; raises SetupError."""
    path = confirmed_path(root, folder)
    if not path.is_file():
        return {}
    section = load_section(path, root)
    found = {}
    for name in section.names():
        if name not in items and name != STATEMENT:
            section.fail(_("There is no disclosure item “{item}”").format(item=name), name)
        names = {column.name for version in items.get(name, ()) for column in version.schema.fields}
        found[name] = _read(section.section(name), names or set(COLUMN_NAMES))
    section.close()
    return found


def _read(section: Section, field_names: set[str]) -> ColumnMapping:
    columns, values, constants = (section.section(key) for key in ("columns", "values", "constants"))
    section.close()
    targets = {heading: columns.text(heading, "") for heading in columns.names()}
    for heading, name in targets.items():
        if name and name not in (*field_names, *HEADER[4:]):
            columns.fail(_("There is no column “{key}”").format(key=name), heading)
    replacements: dict[tuple[str, str], str] = {}
    for name, spellings in values.entries():
        if name not in field_names:
            values.fail(_("There is no column “{key}”").format(key=name), name)
        replacements |= {(name, spelling): spellings.text(spelling) for spelling in spellings.names()}
    for name in constants.names():
        if name not in field_names:
            constants.fail(_("There is no column “{key}”").format(key=name), name)
    return ColumnMapping(targets, replacements, {name: constants.text(name) for name in constants.names()})


def column_choices(item: DisclosureItem) -> tuple[str, ...]:
    """Return what a heading may be said to be: a column, or a party that a ledger keeps in private."""
    return (*(column.name for column in item.schema.fields), *(HEADER[4:] if item.name == LEDGER else ()))


def merged(earlier: ColumnMapping, later: ColumnMapping) -> ColumnMapping:
    """Return the union of two mappings; ``later`` wins where they differ."""
    return ColumnMapping(
        {**earlier.columns, **later.columns},
        {**earlier.values, **later.values},
        {**earlier.constants, **later.constants},
    )


def confirmed_text(confirmed: Mapping[str, ColumnMapping]) -> str:
    """Return the text of a mapping file; equal mappings give the same bytes."""
    lines = [
        _(
            "# Choices confirmed when importing tables: which column a heading is, how spellings change, "
            "what missing columns hold. Written by cunwu import, may be edited by hand."
        )
    ]
    for name in sorted(confirmed):
        lines.append(f"{name}:")
        lines.extend(_section_lines(confirmed[name]))
    return "\n".join(lines) + "\n"


def _section_lines(confirmed: ColumnMapping) -> Iterator[str]:
    for key, entries in (("columns", confirmed.columns), ("constants", confirmed.constants)):
        if entries:
            yield f"  {key}:"
            yield from (f"    {_quoted(name)}: {_quoted(entries[name])}" for name in sorted(entries))
    if confirmed.values:
        yield "  values:"
        for column in sorted({name for name, _spelling in confirmed.values}):
            yield f"    {_quoted(column)}:"
            replacements = {
                spelling: word for (name, spelling), word in confirmed.values.items() if name == column
            }
            yield from (
                f"      {_quoted(spelling)}: {_quoted(replacements[spelling])}"
                for spelling in sorted(replacements)
            )


def _quoted(text: str) -> str:
    """Return a text in double quotes, as YAML and JSON both read it."""
    return json.dumps(text, ensure_ascii=False)

"""Reads and writes the column mappings that clerks confirmed.

A village's mappings.yaml lists mappings with their ``headings``. These serve commits and imports alike.
The mappings in mappings/<township>/<village>.yaml have no headings, and serve every import and no commit.
There, _township.yaml and _county.yaml apply to all their villages, and ``constants`` fill absent columns.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from generator.core.config.config_reader import Section, load_section, section_of
from generator.core.config.county_config import mask_digits
from generator.core.config.permissions import MAPPINGS
from generator.core.language import _
from generator.core.values.column_mapping import (
    DECIMAL_COMMA,
    NEGATIVE_PAYMENTS,
    OPTIONAL_ROLES,
    ColumnMapping,
    shared_answers,
)
from generator.core.values.english_names import english_name
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.item import DisclosureItem
from generator.read.folders.find_files import LEDGER
from generator.read.formats.bank.statement_names import COLUMN_NAMES, STATEMENT
from generator.read.formats.cells.header_names import (
    DAY_FIRST,
    DEBIT,
    MONTH_FIRST,
    SINGLE_AMOUNT,
    Vocabulary,
    heading_set,
)
from generator.read.formats.money.currencies import currency_code
from generator.read.registers.party_file import HEADER
from generator.read.tables.csv_file import decode_csv

FOLDER = MAPPINGS
# The mappings with headings, by the name of their item.
ItemMappings = Mapping[str, Sequence[ColumnMapping]]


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
        if name and name not in (*field_names, *HEADER[4:], SINGLE_AMOUNT):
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


def read_mappings(
    content: bytes, file: str, items: Mapping[str, tuple[DisclosureItem, ...]]
) -> ItemMappings | Finding:
    """Return the mappings in a village's mappings.yaml, or its first error."""
    text = decode_csv(content, file)
    if isinstance(text, Finding):
        return text
    try:
        section = section_of(file, text)
        return {name: _read_item(section, name, items.get(name, ())) for name in section.names()}
    except SetupError as error:
        return Finding.of("mapping-invalid", Place(file, error.line), problem=error.problem)


def keeps_shared_answers(
    wanted: bytes | None, current: bytes | None, items: Mapping[str, tuple[DisclosureItem, ...]]
) -> bool:
    """Return whether the ``current`` mappings.yaml has the currency and optional cells of ``wanted``."""
    ours, theirs = (read_mappings(content, "", items) if content else {} for content in (wanted, current))
    if isinstance(ours, Finding) or isinstance(theirs, Finding):
        return False
    pairs = ((mappings, theirs.get(item, ())) for item, mappings in ours.items())
    return all(shared_answers([*own, *other]) == shared_answers(other) for own, other in pairs)


def _read_item(section: Section, name: str, versions: Sequence[DisclosureItem]) -> tuple[ColumnMapping, ...]:
    if not versions or versions[-1].is_private or versions[-1].is_document:
        section.fail(_("“{item}” is not the name of a public table").format(item=mask_digits(name)), name)
    found: dict[frozenset[str], ColumnMapping] = {}
    for entry in section.sections(name):
        mapping = _read_headed(entry, versions)
        if found.setdefault(heading_set(mapping.headings), mapping) is not mapping:
            entry.fail(_("Another mapping has the same headings"), "headings")
        if len({one.currency for one in found.values()} - {""}) > 1:
            entry.fail(_("Another mapping has a different currency"), "currency")
    return tuple(found.values())


def _read_headed(entry: Section, versions: Sequence[DisclosureItem]) -> ColumnMapping:
    headings = entry.texts("headings")
    dates = entry.choice("dates", (DAY_FIRST, MONTH_FIRST)) if "dates" in entry else ""
    decimals = entry.choice("decimals", (DECIMAL_COMMA,)) if "decimals" in entry else ""
    payments = entry.choice("payments", (NEGATIVE_PAYMENTS,)) if "payments" in entry else ""
    debit = entry.choice("debit", ("income", "expense")) if "debit" in entry else ""
    is_ledger = versions[-1].is_ledger
    currency = entry.text("currency", "") if is_ledger else ""
    if currency and currency_code(currency) != currency:
        entry.fail(_("Write a currency's three-letter code, such as USD"), "currency")
    optional = entry.choices("optional", tuple(OPTIONAL_ROLES)) if is_ledger else ()
    columns = entry.section("columns")
    entry.close()
    if not headings:
        entry.fail(_("List all the table's headings under “headings”"))
    schema = versions[-1].schema
    # The program writes such tables itself, and reads them without looking for a mapping.
    is_standard = set(headings) == {field.name for field in schema.columns_of(headings)}
    if is_standard and (columns.names() or payments):
        entry.fail(_("The columns of the standard form cannot be mapped"), "headings")
    vocabulary = Vocabulary(schema)
    targets = {}
    for heading in columns.names():
        name = schema_name(columns.text(heading, ""), vocabulary)
        if not heading_set([heading]) <= heading_set(headings):
            columns.fail(_("There is no column “{key}”").format(key=mask_digits(heading)), heading)
        if name not in target_names(versions):
            columns.fail(_("There is no column “{key}”").format(key=mask_digits(name)), heading)
        targets[heading] = name
    if side := vocabulary.sides.get(debit):
        targets[DEBIT] = side.name
    return ColumnMapping(
        targets,
        headings=headings,
        dates=dates,
        decimals=decimals,
        payments=payments,
        currency=currency,
        optional=tuple(sorted(optional)),
    )


def target_names(versions: Iterable[DisclosureItem]) -> set[str]:
    """Return what a mapping with headings may call a column; "" leaves the column out."""
    names = {""}
    for item in versions:
        names.update(field.name for field in item.schema.fields)
        if item.is_ledger:
            names.add(SINGLE_AMOUNT)
    return names


def schema_name(name: str, vocabulary: Vocabulary) -> str:
    """Return the schema's own name for an English column name; any other name is returned unchanged."""
    if not name.isascii():
        return name
    if field := vocabulary.field_called(name):
        return field.name
    return SINGLE_AMOUNT if vocabulary.is_amount(name) else name


def mappings_text(mappings: ItemMappings, items: Mapping[str, tuple[DisclosureItem, ...]]) -> str:
    """Return the text of a village's mappings.yaml. English headings get English column names."""
    lines = []
    for item in sorted(mappings):
        vocabulary = Vocabulary(items[item][-1].schema)
        lines.append(f"{item}:")
        for mapping in mappings[item]:
            lines.append(f"  - headings: [{', '.join(map(_quoted, mapping.headings))}]")
            lines.append("    columns:")
            columns = dict(mapping.columns)
            debit = None if DEBIT in mapping.headings else columns.pop(DEBIT, None)
            for heading, name in columns.items():
                english = english_name(name) or name
                is_english = heading.isascii() and schema_name(english, vocabulary) == name
                lines.append(f"      {_quoted(heading)}: {_quoted(english if is_english else name)}")
            lines += (f"    debit: {side}" for side, field in vocabulary.sides.items() if field.name == debit)
            lines += (f"    {key}: {answer}" for key, answer in mapping.notation.items())
    return "\n".join(lines) + "\n"


def column_choices(item: DisclosureItem) -> tuple[str, ...]:
    """Return what a heading may be said to be: a column, or a party that a ledger keeps in private."""
    return (*(column.name for column in item.schema.fields), *(HEADER[4:] if item.name == LEDGER else ()))


def merged(earlier: ColumnMapping, later: ColumnMapping) -> ColumnMapping:
    """Return the union of two mappings; ``later`` wins where they differ."""
    return ColumnMapping(
        {**earlier.columns, **later.columns},
        {**earlier.values, **later.values},
        {**earlier.constants, **later.constants},
        later.headings or earlier.headings,
        later.dates or earlier.dates,
        later.decimals or earlier.decimals,
        later.payments or earlier.payments,
        later.currency or earlier.currency,
        later.optional or earlier.optional,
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

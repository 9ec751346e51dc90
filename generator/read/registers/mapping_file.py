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
from generator.core.config.county_config import CountyConfig
from generator.core.config.county_language import in_county_language
from generator.core.config.permissions import MAPPINGS
from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.system.shown_names import mask_digits
from generator.core.values.column_mapping import (
    DECIMAL_COMMA,
    NEGATIVE_PAYMENTS,
    OPTIONAL_ROLES,
    ColumnMapping,
    shared_answers,
)
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.names import Names, names_in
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
    by_item = {}
    for name in section.names():
        if name not in items and name != STATEMENT:
            section.fail(_("There is no disclosure item “{item}”").format(item=name), name)
        by_item[name] = _read(section.section(name), items.get(name, ()))
    section.close()
    return by_item


def _read(section: Section, versions: Sequence[DisclosureItem]) -> ColumnMapping:
    """Return the mapping of an item, or of bank statements if there are no ``versions``."""
    columns, values, constants = (section.section(key) for key in ("columns", "values", "constants"))
    section.close()
    fields = _fields_of(versions)
    field_names = list(fields or COLUMN_NAMES)
    targets = {}
    for heading in columns.names():
        written = columns.text(heading, "")
        # ``HEADER[4:]`` are the columns of a ledger's parties.
        name = _column_called(written, [*field_names, *HEADER[4:], SINGLE_AMOUNT], versions)
        if written and not name:
            columns.fail(_("There is no column “{key}”").format(key=written), heading)
        targets[heading] = name

    def column_at(parent: Section, key: str) -> str:
        name = _column_called(key, field_names, versions)
        if not name:
            parent.fail(_("There is no column “{key}”").format(key=key), key)
        return name

    def meant(name: str, key: str, word: str) -> str:
        # A choice is in the language of its column's key.
        return word if key == name or name not in fields else _choice_called(word, fields[name], versions)

    replacements: dict[tuple[str, str], str] = {}
    for key, spellings in values.entries():
        name = column_at(values, key)
        replacements |= {(name, text): meant(name, key, spellings.text(text)) for text in spellings.names()}
    defaults = {}
    for key in constants.names():
        name = column_at(constants, key)
        defaults[name] = meant(name, key, constants.text(key))
    return ColumnMapping(targets, replacements, defaults)


def _fields_of(versions: Sequence[DisclosureItem]) -> dict[str, Field]:
    return {field.name: field for version in versions for field in version.schema.fields}


def _names(language: str, versions: Sequence[DisclosureItem]) -> Names:
    return names_in(language, versions[-1].schema if versions else None)


def _column_called(written: str, columns: Sequence[str], versions: Sequence[DisclosureItem]) -> str:
    """Return the one of ``columns`` that is called ``written`` in either language; else ""."""
    if not written or written in columns:
        return written
    names = _names(ENGLISH, versions)
    return next((column for column in columns if names.column(column) == written), "")


def _choice_called(written: str, field: Field, versions: Sequence[DisclosureItem]) -> str:
    """Return the choice that an English file stores as ``written``, or else ``written`` itself."""
    names = _names(ENGLISH, versions)
    choices = field.constraints.get("enum", ())
    return next((word for word in choices if names.stored_cell(field, word) == written), written)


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
    wanted_mappings = read_mappings(wanted, "", items) if wanted else {}
    current_mappings = read_mappings(current, "", items) if current else {}
    if isinstance(wanted_mappings, Finding) or isinstance(current_mappings, Finding):
        return False
    for item, mappings in wanted_mappings.items():
        existing = current_mappings.get(item, ())
        if shared_answers([*mappings, *existing]) != shared_answers(existing):
            return False
    return True


def _read_item(section: Section, name: str, versions: Sequence[DisclosureItem]) -> tuple[ColumnMapping, ...]:
    if not versions or versions[-1].is_private or versions[-1].is_document:
        section.fail(_("“{item}” is not the name of a public table").format(item=mask_digits(name)), name)
    by_headings: dict[frozenset[str], ColumnMapping] = {}
    for entry in section.sections(name):
        mapping = _read_headed(entry, versions)
        if by_headings.setdefault(heading_set(mapping.headings), mapping) is not mapping:
            entry.fail(_("Another mapping has the same headings"), "headings")
        if len({column_mapping.currency for column_mapping in by_headings.values()} - {""}) > 1:
            entry.fail(_("Another mapping has a different currency"), "currency")
    return tuple(by_headings.values())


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
    values = _read_side_words(entry.section("values"), headings)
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
        values,
        headings=headings,
        dates=dates,
        decimals=decimals,
        payments=payments,
        currency=currency,
        optional=tuple(sorted(optional)),
    )


def _read_side_words(section: Section, headings: Sequence[str]) -> dict[tuple[str, str], str]:
    """Return "income" or "expense" for each heading and word under a mapping's ``values``."""
    sides = {}
    for heading, words in section.entries():
        if not heading_set([heading]) <= heading_set(headings):
            section.fail(_("There is no column “{key}”").format(key=mask_digits(heading)), heading)
        for word in words.names():
            sides[heading, word] = words.choice(word, ("income", "expense"))
    return sides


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


def mappings_text(
    mappings: ItemMappings, items: Mapping[str, tuple[DisclosureItem, ...]], language: str = ""
) -> str:
    """Return the text of a village's mappings.yaml in a county of ``language``.

    An English heading gets an English column name in every county.
    """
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
                named = names_in(ENGLISH if heading.isascii() else language).column(name)
                is_read_back = schema_name(named, vocabulary) == name
                lines.append(f"      {_quoted(heading)}: {_quoted(named if is_read_back else name)}")
            lines += (f"  {line}" for line in _value_lines(mapping.values))
            lines += (f"    debit: {side}" for side, field in vocabulary.sides.items() if field.name == debit)
            lines += (f"    {key}: {answer}" for key, answer in mapping.notation.items())
    return "\n".join(lines) + "\n"


def column_choices(item: DisclosureItem) -> tuple[str, ...]:
    """Return what a heading may be said to be: a column, or a party that a ledger keeps in private."""
    return (*(column.name for column in item.schema.fields), *(HEADER[4:] if item.name == LEDGER else ()))


def merged(earlier: ColumnMapping, later: ColumnMapping) -> ColumnMapping:
    """Return the union of two mappings; ``later`` wins where they differ."""
    return ColumnMapping(
        columns={**earlier.columns, **later.columns},
        values={**earlier.values, **later.values},
        constants={**earlier.constants, **later.constants},
        headings=later.headings or earlier.headings,
        dates=later.dates or earlier.dates,
        decimals=later.decimals or earlier.decimals,
        payments=later.payments or earlier.payments,
        currency=later.currency or earlier.currency,
        optional=later.optional or earlier.optional,
    )


def confirmed_text(confirmed: Mapping[str, ColumnMapping], config: CountyConfig) -> str:
    """Return the text of a mapping file in the county's language; equal mappings give the same bytes."""
    comment = _(
        "# Choices confirmed when importing tables: which column a heading is, how spellings change, "
        "what missing columns hold. Written by cunwu import, may be edited by hand."
    )
    lines = [in_county_language(config.root, comment)]
    for name in sorted(confirmed):
        versions = config.catalogue.versions.get(name, ())
        lines.append(f"{name}:")
        lines.extend(_section_lines(_named(confirmed[name], versions, config.settings.language)))
    return "\n".join(lines) + "\n"


def _named(mapping: ColumnMapping, versions: Sequence[DisclosureItem], language: str) -> ColumnMapping:
    names = _names(language, versions)
    fields = _fields_of(versions)

    def cell(name: str, word: str) -> str:
        is_named = name in fields and names.column(name) != name
        return names.stored_cell(fields[name], word) if is_named else word

    columns = {heading: names.column(name) for heading, name in mapping.columns.items()}
    values = {(names.column(name), text): cell(name, word) for (name, text), word in mapping.values.items()}
    constants = {names.column(name): cell(name, word) for name, word in mapping.constants.items()}
    return ColumnMapping(columns, values, constants)


def _section_lines(confirmed: ColumnMapping) -> Iterator[str]:
    for key, entries in (("columns", confirmed.columns), ("constants", confirmed.constants)):
        if entries:
            yield f"  {key}:"
            yield from (f"    {_quoted(name)}: {_quoted(entries[name])}" for name in sorted(entries))
    yield from _value_lines(confirmed.values)


def _value_lines(values: Mapping[tuple[str, str], str]) -> Iterator[str]:
    if values:
        yield "  values:"
    for column in sorted({name for name, _spelling in values}):
        yield f"    {_quoted(column)}:"
        for (name, spelling), word in sorted(values.items()):
            if name == column:
                yield f"      {_quoted(spelling)}: {_quoted(word)}"


def _quoted(text: str) -> str:
    """Return a text in double quotes, as YAML and JSON both read it."""
    return json.dumps(text, ensure_ascii=False)

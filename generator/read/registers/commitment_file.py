"""Reads and writes list commitments (public salted hashes) and their private salts.

A commitment has the list's number of ``rows``, its ``totals`` and its hash, ``root``. ``standard`` and
``rates`` give the rates of payment by unit.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from decimal import Decimal, InvalidOperation

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.language import N_
from generator.core.language.languages import ENGLISH, SOURCE
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.list_commitment import ListCommitment
from generator.core.values.names import names_in
from generator.read.tables.csv_file import decode_csv
from generator.read.tables.row_doubts import DOUBTS_OF_A_LIST

_HEX = re.compile(r"[0-9a-f]{64}")
_COUNT = re.compile(r"0|[1-9][0-9]{0,6}")
_KEYS = {"rows", "totals", "root"}
# Commitments written by version 0.1 lack these keys.
_OPTIONAL_KEYS = {"standard", "groups", "rates", "warnings"}
# The comment follows the county and never the user, because the publication log records the file's hash.
_COMMENT = N_(
    "# Commitment of a list, written by cunwu privacy seal; do not edit by hand. "
    "The list is in the private folder and is deleted when its display period ends."
)
_ENGLISH_COMMENT = "# The salted hash of the list, written by cunwu privacy seal. Do not edit."


def read_commitment(
    content: bytes, file: str, parse_yaml: Callable[[str], YamlText] = read_yaml
) -> ListCommitment | Finding:
    """Return the list commitment in a ``.sealed.yaml`` file, or the finding that the file is malformed."""
    text = decode_csv(content, file)
    if isinstance(text, Finding):
        return text
    document = parse_yaml(text)
    value = document.value
    if document.problems or not isinstance(value, dict) or not _KEYS <= set(value) <= _KEYS | _OPTIONAL_KEYS:
        return Finding.of("seal-form", Place(file))
    totals, standard, groups = (_sums(value.get(name)) for name in ("totals", "standard", "groups"))
    rows, root = value["rows"], value["root"]
    rates = _rates(value.get("rates", {}))
    if totals is None or standard is None or groups is None or rates is None:
        return Finding.of("seal-form", Place(file))
    if not isinstance(rows, str) or not isinstance(root, str):
        return Finding.of("seal-form", Place(file))
    if not _COUNT.fullmatch(rows) or not _HEX.fullmatch(root):
        return Finding.of("seal-form", Place(file))
    warnings = value.get("warnings", [])
    if not isinstance(warnings, list) or not all(code in DOUBTS_OF_A_LIST for code in warnings):
        return Finding.of("seal-form", Place(file))
    return ListCommitment(
        rows=int(rows),
        totals=totals,
        root=root,
        written=content,
        standard=standard,
        groups=groups,
        rates=rates,
        warnings=tuple(warnings),
    )


def with_schema_names(commitment: ListCommitment, schema: TableSchema) -> ListCommitment:
    """Return a commitment as it was read, with its English columns and units replaced by the schema's own."""
    keys = (*commitment.totals, *commitment.standard, *commitment.rates)
    if not any(key and key.isascii() for key in keys):
        return commitment
    columns, units = _names_of(schema, ENGLISH)
    return _renamed(commitment, _inverted(columns), _inverted(units))


def _names_of(schema: TableSchema, language: str) -> tuple[dict[str, str], dict[str, str]]:
    """Return the names of a list's columns, and of its units, in ``language``."""
    names = names_in(language, schema)
    columns = {field.name: names.column(field.name) for field in schema.fields}
    measure = schema.name_of("measure") or ""
    units = schema.field_named(measure).constraints.get("enum", ()) if measure else ()
    return columns, {unit: names.cell(measure, unit) for unit in units}


def _inverted(names: Mapping[str, str]) -> dict[str, str]:
    return {english: name for name, english in names.items()}


def _renamed(
    commitment: ListCommitment, columns: Mapping[str, str], units: Mapping[str, str]
) -> ListCommitment:
    totals = {columns.get(name, name): total for name, total in commitment.totals.items()}
    standard = {units.get(unit, unit): rate for unit, rate in commitment.standard.items()}
    rates = {units.get(unit, unit): unit_rates for unit, unit_rates in commitment.rates.items()}
    return replace(commitment, totals=totals, standard=standard, rates=rates)


def _sums(entry: object) -> dict[str, Decimal] | None:
    """Return a YAML mapping of names to amounts as decimals; {} if it is absent, None if it is malformed."""
    if not entry:
        return {}
    if not isinstance(entry, dict) or not all(isinstance(amount, str) for amount in entry.values()):
        return None
    try:
        sums = {name: Decimal(amount) for name, amount in entry.items()}
    except InvalidOperation:
        return None
    return sums if all(amount.is_finite() for amount in sums.values()) else None


def _rates(entry: object) -> dict[str, tuple[Decimal, ...]] | None:
    """Return a YAML mapping of units to lists of rates; None if it is malformed."""
    if not isinstance(entry, dict):
        return None
    rates = {}
    for unit, texts in entry.items():
        amounts = _sums(dict(enumerate(texts))) if isinstance(texts, list) else None
        if not amounts:
            return None
        rates[unit] = tuple(amounts.values())
    return rates


def read_salt(content: bytes, file: str) -> str | Finding:
    """Return the salt in a ``.salt`` file, or the finding that the file is malformed."""
    text = content.decode("ascii", "replace").strip()
    return text if _HEX.fullmatch(text) else Finding.of("seal-form", Place(file))


def commitment_bytes(commitment: ListCommitment) -> bytes:
    """Return the bytes that a commitment was read from, or serialise a new commitment."""
    return commitment.written or commitment_text(commitment).encode()


def commitment_text(
    commitment: ListCommitment, language: str = SOURCE, schema: TableSchema | None = None
) -> str:
    """Return the text of a ``.sealed.yaml`` file in a county of ``language``; ``schema`` is the list's."""
    if schema is not None:
        commitment = _renamed(commitment, *_names_of(schema, language))
    # A rate without a unit has an empty key, which needs quotes.
    standard = {unit or '""': rate for unit, rate in commitment.standard.items()}
    # The names of groups are quoted, because a clerk may use characters that are special in YAML.
    groups = {json.dumps(name, ensure_ascii=False): total for name, total in commitment.groups.items()}
    text = _ENGLISH_COMMENT if language == ENGLISH else _COMMENT
    text += f'\nrows: "{commitment.rows}"\n'
    text += _block("totals", commitment.totals) or "totals: {}\n"
    text += _block("standard", standard)
    text += _block("groups", groups)
    if commitment.rates:
        text += f"rates: {json.dumps(commitment.rates, ensure_ascii=False, default=str)}\n"
    if commitment.warnings:
        text += f"warnings: {json.dumps(commitment.warnings)}\n"
    return text + f"root: {commitment.root}\n"


def _block(title: str, sums: Mapping[str, Decimal]) -> str:
    lines = "".join(f'  {name}: "{amount}"\n' for name, amount in sums.items())
    return f"{title}:\n{lines}" if lines else ""

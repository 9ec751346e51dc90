"""Reports the keys of a document that its schema does not define."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from generator.core.config.strict_yaml.yaml_causes import CHINESE_COLON
from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.language import _, translate_message
from generator.core.values.finding import Finding, Place
from generator.core.values.item import Field, TableSchema
from generator.core.values.record_text import RecordText
from generator.read.documents.document_keys import field_for, leaves, main_list
from generator.read.formats.cells.compounds import keys_of
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.grids.columns.extra_columns import Extra, extra_findings
from generator.read.grids.titles.table_texts import line_text
from generator.read.tables.table_reader import TableReader

# Matches a name with a number of votes.
_NAMED = re.compile(r"(?:^|；)[^\d第一二三四五六七八九十]{2,}(?:：\d{1,5}(?:；|$)|\d+ ?(?:票|votes))")
# Matches figures under a key that speaks of votes or of a round.
_HEADED = re.compile(r"(?i)(?:得票|轮|round).*：[\d票；]+$")
# Matches a number that is about as large as a village's electorate.
_PERSONS = re.compile(r"(?:\d,?)?\d{3}[人名]?")
_Rows = Sequence[tuple[tuple[str | int, ...], Mapping[str, Any]]]


def key_findings(
    document: YamlText, file: str, head: TableReader, parts: Mapping[str, TableSchema]
) -> Iterator[Finding]:
    """Yield an error for each unknown key that cannot safely be ignored, and a warning for the others.

    If one unknown key seems to be the document's missing main list, only that key is reported.
    """
    record = document.value
    main = main_list(parts)
    known_keys = {*parts, *(field.name for field in head.schema.fields)}
    others = {key: value for key, value in record.items() if key not in known_keys}
    if main and not record.get(main) and others:
        # The main list (candidates or articles) is missing, and the record is useless without it. The unknown
        # key with the longest value is probably that list under another name.
        key = max(others, key=lambda key: len(str(others[key])))
        if not isinstance(others[key], str) or not any(map(record.get, parts)):
            place = Place(file, document.line_of(key), head.shown(key))
            yield Finding.of("key-unknown", place, key=head.shown(key), known=main)
            return
    # An unknown top-level key may be a typo for a top-level field, for the name of a list, or for a list's
    # field that may be written at the top level. Collect all of these names.
    fields = [*_with_keys(head.schema)]
    present = set(record)
    for name, schema in parts.items():
        fields.append(Field(name, "string", {}, constraints={"required": True}))
        fields += _with_keys(schema) if schema.short.in_head else ()
        rows = record.get(name)
        if isinstance(rows, list) and all(isinstance(row, dict) for row in rows):
            present.update(*rows if schema.short.in_head else ())
            names = {field.name for field in schema.fields}
            strays = []
            for index, row in enumerate(rows):
                unknown_cells = {key: row[key] for key in row if key not in names}
                strays.append(((name, index), unknown_cells))
            common = names.intersection(*(row for row in rows if not row.keys() <= names))
            with_aliases = TableSchema(
                _with_keys(schema),
                unshown=(*schema.unshown, *head.schema.unshown),
                has_exact_keys=schema.has_exact_keys,
            )
            yield from _unknown_key_findings(strays, with_aliases, common, document, file, head)
    with_aliases = TableSchema(
        tuple(fields), unshown=head.schema.unshown, has_exact_keys=head.schema.has_exact_keys
    )
    yield from _unknown_key_findings([((), others)], with_aliases, present, document, file, head)


def unknown_key_texts(document: YamlText, known: Container[str]) -> tuple[RecordText, ...]:
    """Return the values of unknown top-level keys as notes, such as "village: Willow" or "status: draft"."""
    texts = {key: text for key, text in document.value.items() if key not in known and isinstance(text, str)}
    return tuple(line_text(readable_label(f"{key}: {texts[key]}"), document.line_of(key)) for key in texts)


def _with_keys(schema: TableSchema) -> tuple[Field, ...]:
    return tuple(replace(field, aliases=keys_of(field, schema)) for field in schema.fields)


def _fields_to_suggest(key: str, texts: Sequence[str], schema: TableSchema, present: set[str]) -> str:
    """Return the field names to suggest if an unknown key seems to hold election figures; otherwise "".

    Such a key must not be ignored: it may hold candidates' votes, or a missing count of voters.
    """
    voters = [*filter(None, map(schema.name_of, ("registered", "voted")))]
    text = "；".join(texts)
    is_election = bool(voters) or schema.name_of("votes") in present
    if is_election and (_NAMED.search(text) or _HEADED.search(f"{key}：{text}")):
        # The figures may also be those of another list: the voting rounds, or the seats to fill.
        # The suggested keys mean candidates, round, name and votes.
        lists = [field.name for field in schema.fields if field.name in ("投票", "职数")]
        return "、".join(["候选人、轮次、姓名、得票", *lists])
    return "、".join(name for name in voters if name not in present and _PERSONS.fullmatch(text))


def _unknown_key_findings(
    rows: _Rows, schema: TableSchema, present: set[str], document: YamlText, file: str, reader: TableReader
) -> Iterator[Finding]:
    places: dict[str, Place] = {}
    texts: dict[str, list[str]] = {}
    for path, row in rows:
        for key, value in row.items():
            places.setdefault(key, Place(file, document.line_of(*path, key), reader.shown(key)))
            texts.setdefault(key, []).extend(leaves(value))
    # No figure depends on an optional free-text field, so a typo in its key is not an error.
    remarks = set()
    for known_field in schema.fields:
        is_free_text = known_field.type == "string" and "enum" not in known_field.constraints
        if is_free_text and not known_field.is_required:
            remarks.add(known_field.name)
    # These keys are on the first line of their list entry, as all keys inside braces are.
    inline: set[str] = set()
    for path, row in rows:
        if path:
            inline.update(key for key in row if document.line_of(*path) == places[key].line)
    extras = []
    for key, place in places.items():
        name, colon, _value = key.partition("：")
        field = field_for(name, schema)
        shown = reader.shown(key)
        if field and colon:
            yield Finding.of(
                "yaml-colon",
                replace(place, column=None),
                key=name.strip(),
                what=translate_message(CHINESE_COLON),
            )
        elif field and field.name in present - remarks and any(texts[key]):
            yield Finding.of("yaml-duplicate-key", place, key=field.name)
        elif key in inline and not any(texts[key]):
            # In {votes: 1,203}, YAML ends the value at the comma and reads 203 as another key.
            yield Finding.of("yaml-quotes", place, what=_("the value contains a comma"))
        elif key.lower() not in schema.unshown and (
            known := _fields_to_suggest(key, texts[key], schema, present)
        ):
            yield Finding.of("key-unknown", place, key=shown, known=known)
        else:
            extras.append(Extra(key, shown, place, texts[key]))
    yield from (finding for finding in extra_findings(extras, schema, present | remarks) if finding.is_error)
    refused = {doubt.facts.get("key") for doubt in document.doubts}
    left_off = [extra for extra in extras if extra.name not in {*document.quoted_keys, *refused}]
    yield from (
        finding for finding in extra_findings(left_off, schema, present | remarks) if not finding.is_error
    )

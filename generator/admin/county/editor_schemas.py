"""Generates the JSON Schemas with which VS Code completes the keys of YAML files and marks typos.

They are looser than cunwu's own reader, so that the editor marks nothing that the reader accepts.

A YAML document has a head (its top-level fields) and parts (its lists of rows). For example, an election has
its date in the head, and its rounds and candidates as parts. The editor completes each field's own name. It
also tolerates, without offering them, the other keys that the reader accepts, such as aliases.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from typing import Any

from generator.admin.county.template_files import template_text
from generator.core.language import _, join_list
from generator.core.language.languages import SOURCE
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.read.documents.document_keys import main_list
from generator.read.formats.cells.compounds import keys_of

FOLDER = ".vscode/cunwu"
SETTINGS = ".vscode/settings.json"
EXTENSIONS = ".vscode/extensions.json"
_Json = dict[str, Any]
_ANY_TYPE = ["string", "number", "boolean", "null", "array", "object"]
# A number with any signs or Chinese words around it, such as ¥1,200.50元, or with a unit, such as 3 mu.
_NUMBER = r"^([^0-9A-Za-z]*([0-9][0-9,，]*(\.[0-9]+)?)?[^0-9A-Za-z]*|[0-9,.]+ [A-Za-z]+)$"
# A day that does not begin with the digits of its year is left to the reader.
_DAY = r"^(?![0-9]{4})|^[0-9]{4}[^0-9]*(0?[1-9]|1[0-2])[^0-9]+(0?[1-9]|[12][0-9]|3[01])(?![0-9])|^[0-9]{8}$"


def editor_files(
    items: Iterable[DisclosureItem], content: str = "content", settings: bytes = b"{}", language: str = SOURCE
) -> dict[str, bytes]:
    """Return the editor's files for ``items``, by path. The county's own choices in ``settings`` are kept.

    ``language`` is the language of the help for the county's settings.
    """
    schemas = {}
    patterns = {}
    for name, schema in json.loads(template_text("settings_schemas.json", language)).items():
        path = f"{FOLDER}/settings/{name}.json"
        schemas[path] = schema
        patterns[path] = [schema.pop("file").replace("@content@", content)]
    for item in (item for item in items if item.is_document):
        path = f"{FOLDER}/{item.name}.json"
        schemas[path] = _document(item)
        patterns[path] = [f"{content}/**/{item.name}/*.{suffix}" for suffix in ("yaml", "yml")]
    draft = {"$schema": "http://json-schema.org/draft-07/schema#"}
    files = {path: _content(draft | schema) for path, schema in schemas.items()}
    files[EXTENSIONS] = _content({"recommendations": ["redhat.vscode-yaml"]}, indent=2)
    return files | {SETTINGS: _settings(settings, patterns)}


def _settings(before: bytes, patterns: _Json) -> bytes:
    """Return the editor's settings with ``patterns``; unchanged if comments would be lost."""
    try:
        settings = json.loads(before)
        entries = settings.get("yaml.schemas", {})
        county_entries = {path: globs for path, globs in entries.items() if FOLDER not in path}
    except (ValueError, AttributeError):
        return before
    after = settings | {"yaml.schemas": county_entries | patterns}
    return before if after == settings else _content(after, indent=2)


def _content(value: _Json, indent: int | None = None) -> bytes:
    return f"{json.dumps(value, ensure_ascii=False, indent=indent)}\n".encode()


def _document(item: DisclosureItem) -> _Json:
    """Return the JSON Schema of an item's documents. ``short`` holds a schema's rules for brief files."""
    head = item.schema
    main_part = main_list(item.parts)
    # If such a part has only one row, the row's fields may be written in the head instead.
    parts_in_head = [part for part in item.parts.values() if part.short.in_head]
    # In a document with a main list, the head and the rows of that list may have any of the item's fields.
    # For example, an election's head may give the office for all candidates, or a candidate's row the round.
    tolerated = [head, *item.parts.values()] if main_part else []
    document = _mapping([*parts_in_head, head], tolerated)
    for name, part in item.parts.items():
        row = _mapping([part], tolerated if name == main_part else [])
        if part.name_of("chapter") or part.short.is_optional:
            # Allow any key, since the village chooses it: a chapter's heading, or an office with its seats.
            del row["additionalProperties"]
        document["properties"][name] = {"description": part.title, "items": row}
        if aliases := head.short.keys.get(name):
            document["patternProperties"][_any_of(aliases)] = {"$ref": f"#/properties/{name}"}
    if main_part:
        # The reader also accepts text below an unknown key here, such as an election's rule or its winners.
        document["additionalProperties"]["type"].append("string")
    return {"title": item.title, "description": item.description, "type": "object", **document}


def _mapping(offered: Sequence[TableSchema], tolerated: Sequence[TableSchema]) -> _Json:
    """Return the schema of a mapping. The fields of ``offered`` are completed, under their own names."""
    properties = {field.name: _value(field) for schema in offered for field in schema.fields}
    accepted_keys: list[str] = []
    padded_patterns = []
    for schema in (*offered, *tolerated):
        # These are the keys of fields that a file may have but the site does not show.
        accepted_keys += schema.unshown
        for field in schema.fields:
            accepted_keys += keys_of(field, schema)
            if field.fillers:
                padded_patterns.append(_padded_key_pattern(field, schema))
    patterns = [_any_of(key for key in accepted_keys if key not in properties), *padded_patterns]
    return {
        "properties": properties,
        "patternProperties": {"|".join(dict.fromkeys(patterns)): {}},
        # An unknown key above a list may be a caption, such as 第二轮 (second round).
        "additionalProperties": {
            "type": ["array", "object"],
            "errorMessage": _("Unknown key; check its spelling"),
        },
    }


def _padded_key_pattern(field: Field, schema: TableSchema) -> str:
    """Return a pattern for the field's keys with its fillers: words around a key that change no meaning."""
    filler = _alternatives(field.fillers)
    key = _alternatives(keys_of(field, schema))
    return f"^({filler}[ _-]?)*{key}([ _-]?{filler})*$"


def _value(field: Field) -> _Json:
    words = field.constraints.get("enum")
    # The editor completes the colon only after a key that has examples or a type.
    value: _Json = {"examples": list(words)} if words else {"type": _ANY_TYPE}
    if field.description:
        value["description"] = field.description
    # A field with ``words`` is an open list, whose enum only suggests values.
    is_closed_list = not field.words
    # The role "number" is a serial number, which may be written in words, such as 第三条 (article 3).
    is_quantity = field.is_numeric and field.role != "number"
    if words and is_closed_list:
        pattern = _any_of([*words, *dict(field.spellings), ""])
        problem = _("Only these are allowed: {allowed}").format(allowed=join_list(words))
    elif field.type == "date":
        pattern = _DAY
        problem = _("Write dates like 2026-01-31")
    elif is_quantity:
        pattern = _NUMBER
        problem = _("Should be a number")
    else:
        return value
    return value | {"pattern": pattern, "patternErrorMessage": problem}


def _any_of(words: Iterable[str]) -> str:
    """Return a pattern for a whole text that is one of ``words``."""
    return f"^{_alternatives(words)}$"


def _alternatives(words: Iterable[str]) -> str:
    """Return a group that matches any of ``words``; "due date" also matches Due_Date and due-date."""
    patterns = set()
    for word in words:
        escaped = re.sub(r"[\\^$.*+?()[\]{}|]", r"\\\g<0>", word)
        parts = re.split("[ _-]", escaped)
        patterns.add(
            "[ _-]?".join(
                re.sub("^[a-z]", lambda letter: f"[{letter[0]}{letter[0].upper()}]", part) for part in parts
            )
        )
    return f"({'|'.join(sorted(patterns))})"

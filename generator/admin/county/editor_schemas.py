"""Generates the JSON Schemas with which VS Code completes the keys of YAML files and marks typos.

They are looser than cunwu's own reader, so that the editor marks nothing that the reader accepts.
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
        county_entries = {
            path: patterns
            for path, patterns in settings.get("yaml.schemas", {}).items()
            if FOLDER not in path
        }
    except (ValueError, AttributeError):
        return before
    after = settings | {"yaml.schemas": county_entries | patterns}
    return before if after == settings else _content(after, indent=2)


def _content(value: _Json, indent: int | None = None) -> bytes:
    return f"{json.dumps(value, ensure_ascii=False, indent=indent)}\n".encode()


def _document(item: DisclosureItem) -> _Json:
    head = item.schema
    main = main_list(item.parts)
    in_head = [part for part in item.parts.values() if part.short.in_head]
    # A candidate's row may have the fields of its round, and the head may have fields that apply to all rows.
    shared = [head, *item.parts.values()] if main else []
    document = _mapping([*in_head, head], shared)
    for name, part in item.parts.items():
        row = _mapping([part], shared if name == main else [])
        if part.name_of("chapter") or part.short.is_optional:
            # Here a key may be the village's own word: a heading, or an office with its seats.
            del row["additionalProperties"]
        document["properties"][name] = {"description": part.title, "items": row}
        if others := head.short.keys.get(name):
            document["patternProperties"][_any_of(others)] = {"$ref": f"#/properties/{name}"}
    if main:
        # A key of the village's own may hold a rule, or say who won.
        document["additionalProperties"]["type"].append("string")
    return {"title": item.title, "description": item.description, "type": "object", **document}


def _mapping(offered: Sequence[TableSchema], tolerated: Sequence[TableSchema]) -> _Json:
    """Return the schema of a mapping. The fields of ``offered`` are completed, under their own names."""
    schemas = [*offered, *tolerated]
    properties = {field.name: _value(field) for schema in offered for field in schema.fields}
    others = [key for schema in schemas for field in schema.fields for key in keys_of(field, schema)]
    others += (key for schema in schemas for key in schema.unshown)
    patterns = [_any_of(key for key in others if key not in properties)]
    for schema in schemas:
        for field in (field for field in schema.fields if field.fillers):
            filler, key = (_any_of(words)[1:-1] for words in (field.fillers, keys_of(field, schema)))
            patterns.append(f"^({filler}[ _-]?)*{key}([ _-]?{filler})*$")
    return {
        "properties": properties,
        "patternProperties": {"|".join(dict.fromkeys(patterns)): {}},
        # A key over a list may be a caption, such as 第二轮.
        "additionalProperties": {
            "type": ["array", "object"],
            "errorMessage": _("Unknown key; check its spelling"),
        },
    }


def _value(field: Field) -> _Json:
    words = field.constraints.get("enum")
    # The editor completes the colon only after a key that has examples or a type.
    value: _Json = {"examples": list(words)} if words else {"type": _ANY_TYPE}
    if field.description:
        value["description"] = field.description
    if words and not field.words:
        pattern = _any_of([*words, *dict(field.spellings), ""])
        problem = _("Only these are allowed: {allowed}").format(allowed=join_list(words))
    elif field.type == "date":
        pattern = _DAY
        problem = _("Write dates like 2026-01-31")
    elif field.is_numeric and field.role != "number":
        pattern = _NUMBER
        problem = _("Should be a number")
    else:
        return value
    return value | {"pattern": pattern, "patternErrorMessage": problem}


def _any_of(words: Iterable[str]) -> str:
    """Return a pattern for the words with or without initial capitals, however their parts are joined."""
    patterns = set()
    for word in words:
        escaped = re.sub(r"[\\^$.*+?()[\]{}|]", r"\\\g<0>", word)
        parts = re.split("[ _-]", escaped)
        patterns.add(
            "[ _-]?".join(
                re.sub("^[a-z]", lambda letter: f"[{letter[0]}{letter[0].upper()}]", part) for part in parts
            )
        )
    return f"^({'|'.join(sorted(patterns))})$"

"""Adds the words of schemas/vocabulary/<item>.yaml to the schema that names that file.

A vocabulary has the shape of its schema, except that its fields are a mapping by name. Words for a field,
part, category or answer that the schema lacks are ignored, because an upgrade renews the vocabulary of a
county that has edited the schema. Merging never fails, since the privacy scan also reads invalid schemas.

The words are other names that clerks use for a column or a choice, and keywords that suggest a category.
"""

from __future__ import annotations

import re
from collections.abc import Container, Mapping
from typing import Any

from generator.core.config.strict_yaml.yaml_result import YamlPath

VOCABULARY_PATH = re.compile(r"vocabulary/\w[\w.-]*\.yaml")
FIELD_KEYS = ("aliases", "fillers", "heads", "spellings")
TOP_KEYS = ("glossary", "moves_no_money")
SCHEME_KEYS = ("headings", "general", "harmless")


class MergedSchema:
    """A schema with its vocabulary. A key that the schema has replaces the vocabulary's, even if empty.

    ``value`` is the result, and ``origins`` maps the path of each added key to its path in the vocabulary.
    The arguments are not modified.
    """

    def __init__(self, schema: Mapping[str, Any], vocabulary: Mapping[str, Any]) -> None:
        self.value = dict(schema)
        self.origins: dict[YamlPath, YamlPath] = {}
        self._add(self.value, vocabulary, TOP_KEYS, ())
        self._add_to_table(self.value, vocabulary, ())
        parts = _edit(self.value, "parts") if "parts" in schema else {}
        for name in parts:
            part_words = mapping_at(mapping_at(vocabulary, "parts"), name)
            self._add_to_table(_edit(parts, name), part_words, ("parts", name))
        if words := mapping_at(vocabulary, "disclosure"):
            self._add_to_disclosure(_edit(self.value, "disclosure"), words)

    def _add(
        self,
        target: dict[str, Any],
        words: Mapping[str, Any],
        keys: Container[str],
        path: YamlPath,
        origin: YamlPath = (),
    ) -> None:
        for key in words:
            if key in keys and key not in target:
                target[key] = words[key]
                self.origins[(*path, key)] = (*(origin or path), key)

    def _add_to_table(self, table: dict[str, Any], words: Mapping[str, Any], path: YamlPath) -> None:
        self._add(table, words, ("unshown",), path)
        by_name = mapping_at(words, "fields")
        if by_name and isinstance(table.get("fields"), list):
            table["fields"] = fields = list(table["fields"])
            for index, field in enumerate(fields):
                if isinstance(field, dict) and (name := str(field.get("name"))) in by_name:
                    fields[index] = dict(field)
                    paths = (*path, "fields", index), (*path, "fields", name)
                    self._add(fields[index], mapping_at(by_name, name), FIELD_KEYS, *paths)
        if "short" in words:
            names = [*(field.get("name") for field in fields_of(table)), *mapping_at(table, "parts")]
            keys = _only(mapping_at(mapping_at(words, "short"), "keys"), names)
            self._add(_edit(table, "short"), {"keys": keys}, ("keys",), (*path, "short"))

    def _add_to_disclosure(self, disclosure: dict[str, Any], words: Mapping[str, Any]) -> None:
        path = ("disclosure",)
        words = _with_known_categories(words, self.value)
        self._add(disclosure, words, ("called", "suggested", "proposed"), path)
        # Only the schema decides whether unlisted schemes are accepted.
        if "open_schemes" in disclosure:
            scheme_words = mapping_at(words, "open_schemes")
            self._add(_edit(disclosure, "open_schemes"), scheme_words, SCHEME_KEYS, (*path, "open_schemes"))
        answers = _edit(disclosure, "answers") if "answers" in disclosure else {}
        phrasings = mapping_at(words, "answers")
        for name in answers:
            self._add(_edit(answers, name), mapping_at(phrasings, name), ("asked",), (*path, "answers", name))


def mapping_at(parent: Mapping[str, Any], key: str) -> Mapping[str, Any]:
    """Return the mapping at ``key``; an empty one if there is anything else."""
    value = parent.get(key)
    return value if isinstance(value, dict) else {}


def fields_of(table: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the fields of a schema or part that has not been validated."""
    return [field for field in table.get("fields") or () if isinstance(field, dict)]


def _edit(parent: dict[str, Any], key: str) -> dict[str, Any]:
    """Replace the mapping at ``key`` with a copy, and return the copy. Leave an invalid value as it is."""
    value = parent.get(key, "")
    if value != "" and not isinstance(value, dict):
        return {}
    parent[key] = copy = dict(value or {})
    return copy


def _only(words: Mapping[str, Any], names: Container[object]) -> dict[str, Any]:
    return {name: value for name, value in words.items() if name in names}


def _with_known_categories(words: Mapping[str, Any], schema: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return ``words`` without the keywords of categories that ``schema`` lacks."""
    if "suggested" not in words and "proposed" not in words:
        return words
    column = next((field for field in fields_of(schema) if field.get("role") == "category"), {})
    categories = column.get("words") or mapping_at(column, "constraints").get("enum") or ()
    sides = mapping_at(words, "suggested")
    return {
        **words,
        "suggested": {side: _only(mapping_at(sides, side), categories) for side in sides},
        "proposed": _only(mapping_at(words, "proposed"), categories),
    }

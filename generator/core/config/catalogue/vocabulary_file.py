"""Reads the vocabulary file that a schema names, and refuses anything in it but words."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable

from generator.core.config.config_reader import Section, section_of
from generator.core.config.rule_files import RuleFiles
from generator.core.config.strict_yaml.yaml_result import Inclusion, YamlText
from generator.core.config.vocabulary import (
    FIELD_KEYS,
    SCHEME_KEYS,
    TOP_KEYS,
    VOCABULARY_PATH,
    MergedSchema,
)
from generator.core.language import _

# A file's display path and text.
Vocabulary = tuple[str, str]
_KEY = "vocabulary"


def read_vocabulary(schema: Section, folder: str, files: RuleFiles) -> Vocabulary | None:
    """Return the vocabulary that a schema in ``folder`` names, or None; raises SetupError."""
    name = schema.text(_KEY, "")
    if not name:
        return None
    # The privacy scan looks for vocabularies in this folder only.
    if not VOCABULARY_PATH.fullmatch(name):
        schema.fail(_("Name a file in schemas/vocabulary/, such as vocabulary/finance.yaml"), _KEY)
    return files.text(posixpath.join(folder, name))


def with_vocabulary(schema: Section, vocabulary: Vocabulary | None) -> Section:
    """Return ``schema`` with the words of its vocabulary; raises SetupError."""
    if vocabulary:
        words = section_of(*vocabulary)
        words.errors = schema.errors
        _require_words(words)
        merged = MergedSchema(schema.document.value, words.document.value)
        included = Inclusion(words.file, words.document, merged.origins)
        schema = Section(schema.file, YamlText(merged.value, schema.document.lines, (), (), included), ())
        schema.errors = words.errors
    schema.text(_KEY, "")
    return schema


def _require_words(words: Section) -> None:
    """Raise SetupError for a key that does not belong in a vocabulary. The schema's loader checks values."""
    for _name, part in words.section("parts").entries():
        _require_table(part)
        part.close()
    _require_table(words)
    disclosure = words.section("disclosure")
    for _name, answer in disclosure.section("answers").entries():
        _allow_only(answer, ("asked",))
    if "open_schemes" in disclosure:
        _allow_only(disclosure.section("open_schemes"), SCHEME_KEYS)
    suggested = disclosure.section("suggested")
    for side in suggested.names():
        suggested.section(side)
    disclosure.section("proposed")
    _allow_only(disclosure, ("called",))
    _allow_only(words, TOP_KEYS)


def _require_table(words: Section) -> None:
    words.plain("unshown")
    for _name, field in words.section("fields").entries():
        _allow_only(field, FIELD_KEYS)
    if "short" in words:
        short = words.section("short")
        short.section("keys")
        short.close()


def _allow_only(section: Section, keys: Iterable[str]) -> None:
    for key in keys:
        section.plain(key)
    section.close()

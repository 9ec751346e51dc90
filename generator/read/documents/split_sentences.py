"""Rejoins the sentences of rules that YAML has split at their commas, inside brackets or braces."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from generator.core.config.strict_yaml.yaml_result import Lines, YamlPath, YamlText
from generator.read.documents.prose.labels import ends_sentence

_THOUSANDS_DIGITS = 3


def with_whole_sentences(document: YamlText) -> YamlText:
    """Return ``document`` with ``[Do not dump rubbish, ash or stones.]`` as a list of one sentence."""
    return replace(document, value=_rejoined(document.value, (), document.lines))


def _rejoined(value: Any, path: YamlPath, lines: Lines) -> Any:
    if not isinstance(value, (dict, list)):
        return value
    entries: dict[Any, Any] = {}
    last: Any = None
    for key, entry in value.items() if isinstance(value, dict) else enumerate(value):
        rest = entry
        if isinstance(value, dict):
            # Inside braces, the rest of a sentence is read as a key without a value.
            rest = key if entry == "" else None
        line = lines.get((*path, key))
        is_same_line = line is not None and line == lines.get((*path, last))
        sentence = _continued(entries[last], rest) if is_same_line else ""
        if sentence:
            entries[last] = sentence
        else:
            entries[key] = _rejoined(entry, (*path, key), lines)
            last = key
    return entries if isinstance(value, dict) else list(entries.values())


def _continued(start: object, rest: object) -> str:
    """Return the sentence that ``start`` begins and ``rest`` continues; "" if they are separate values."""
    if not isinstance(start, str) or not isinstance(rest, str):
        return ""
    if not start[:1].isupper() or ends_sentence(start) or " " not in start + rest:
        return ""
    if start[-1].isdecimal() and len(rest) >= _THOUSANDS_DIGITS and rest[:_THOUSANDS_DIGITS].isdecimal():
        return f"{start},{rest}"
    return f"{start}, {rest}" if rest[:1].islower() else ""

"""Reads strict YAML: every scalar is text, and every value keeps its line number."""

from __future__ import annotations

from collections.abc import Container

from generator.core.config.strict_yaml.yaml_result import YamlProblem, YamlText
from generator.core.values.conflict_markers import marker_line
from generator.core.values.size_limits import YAML_LIMIT, in_megabytes


def read_yaml(text: str, known: Container[str] | None = None) -> YamlText:
    """Return the one document in ``text``; what breaks the rules is listed in ``problems``.

    Duplicate keys, anchors, aliases, several documents, custom tags and deep nesting are problems. An empty
    plain scalar and ``~`` read as "". ``known`` are the allowed keys; they help to diagnose mistakes.
    """
    # A command that has the cached configuration may read no YAML, and PyYAML is slow to import.
    from generator.core.config.strict_yaml.yaml_reader import read_any

    if len(text) > YAML_LIMIT:
        facts = in_megabytes(len(text.encode(errors="replace")), YAML_LIMIT)
        return YamlText(None, {}, (YamlProblem("file-too-large", 1, facts),))
    if "\r" in text:
        text = text.replace("\r\n", "\n").replace("\r", "\n")
    document = read_any(text, known)
    line = marker_line(text)
    if line is None:
        return document
    marker = (YamlProblem("row-unmerged", line),)
    if document.problems or not isinstance(document.value, dict):
        return YamlText(None, {}, marker)
    # A marker inside a text leaves every value readable, so a published document can stay as it is.
    return YamlText(document.value, document.lines, (), marker, nulls=document.nulls)

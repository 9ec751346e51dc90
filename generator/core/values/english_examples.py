"""The English versions of the examples in the built-in schemas.

The examples are kept apart from the translations of terms. A village's record may have the same words as an
example, and pages never translate a record's own words.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from pathlib import Path

from generator.core.language.narrow_marks import is_without_chinese
from generator.core.language.translate import current_language

_FILE = Path(__file__).with_suffix(".tsv")


@cache
def english_examples() -> Mapping[str, str]:
    """Return the English version of each example that is not a term. It is "" if English has none."""
    lines = _FILE.read_text(encoding="utf-8").splitlines()
    pairs = (line.partition("\t") for line in lines)
    return {example: english for example, _tab, english in pairs}


def english_example(example: str) -> str:
    """Return a column's example on an English page; "" if the example exists only in Chinese.

    The current language supplies the terms, so a county's own translation of an example comes first.
    """
    if is_without_chinese(example):
        return example
    language = current_language()
    if language is not None and example in language.terms:
        return language.terms[example]
    return english_examples().get(example, "")

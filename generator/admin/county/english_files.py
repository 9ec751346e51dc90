"""Translates the template files of a county that is kept in English.

A file of prose has a translation of the same name in files/en/. Scripts, pipelines and settings have only one
source, whose comments and labels are replaced by the phrases in files/en/phrases.tsv. The help texts of the
editor's schemas have a table of their own, because the same Chinese words name a pipeline's steps.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path

from generator.core.language.languages import ENGLISH

_FOLDER = Path(__file__).parent / "files/en"
_OWN_TABLES = {"settings_schemas.json": "settings_help.tsv"}
_PHRASE_PATTERNS = (
    r"(?<=# )[^\n]+",  # a comment
    r"(?<=name: |TEXT: )[^\n#]+$",  # the value of a YAML key that ends in "name" or "_TEXT"
    r'(?<=echo ")[^\n"]+',  # an echoed text
    r"(?<=:-)\w+(?=\})",  # a shell variable's default
    r'(?<="description": ")[^"]+|(?<="patternErrorMessage": ")[^"]+',  # the help text of a JSON Schema
    r"^\w+(?=:)",  # the name of a pipeline's job
)
_PHRASE = re.compile("|".join(_PHRASE_PATTERNS), re.MULTILINE)


@cache
def _phrases(table: str) -> Mapping[str, str]:
    lines = (_FOLDER / table).read_text(encoding="utf-8").splitlines()
    return dict(line.split("\t") for line in lines)


def in_language(name: str, text: str, language: str) -> str:
    """Return the file ``name``, whose Chinese content is ``text``, for a county kept in ``language``."""
    if language != ENGLISH:
        return text
    if (_FOLDER / name).is_file():
        return (_FOLDER / name).read_text(encoding="utf-8")
    phrases = _phrases(_OWN_TABLES.get(name, "phrases.tsv"))
    return _PHRASE.sub(lambda phrase: phrases.get(phrase[0], phrase[0]), text)

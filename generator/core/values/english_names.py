"""The English names of columns, of a document's lists, of a column's choices and of the built-in schemes.

Users write these names in their files and programs, so a released name must never change. That is why the
names have a file of their own, apart from the translations of pages, which anyone may reword.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path

from generator.core.values.item import Field, TableSchema

_FILE = Path(__file__).with_suffix(".tsv")
# The released names of these choices (Is, Ballots, M, Ha) are unclear. Files may use either name.
# A ledger's "Opening balance" is read as brought forward, so the first balance of a book needs another name.
_CLEARER_CHOICES = {"是": "Yes", "张": "Sheets", "米": "Metres", "公顷": "Hectares", "期初": "First balance"}
_WITHOUT_SEPARATORS = str.maketrans("", "", " _-'(),./:")


@cache
def _words() -> Mapping[str, str]:
    lines = _FILE.read_text(encoding="utf-8").splitlines()
    return dict(line.split("\t") for line in lines)


def named_words() -> Collection[str]:
    """Return the Chinese columns, lists and choices that have an English name."""
    return _words().keys()


def english_word(word: str) -> str:
    """Return a choice as it is written in English, such as "Rental income"; unchanged if it has no name."""
    return _words().get(word, word)


def offered_choice(word: str) -> str:
    """Return the English name under which a choice is offered to the writer of a file."""
    return _CLEARER_CHOICES.get(word) or english_word(word)


@cache
def english_name(name: str) -> str:
    """Return the English name of a column or list, such as "contract_price"; unchanged if it has none."""
    if name not in _words():
        return name
    words = _words()[name].lower().replace("'", "")
    return "_".join(re.findall("[a-z0-9]+", words))


def english_names(names: Iterable[str]) -> dict[str, str]:
    """Return the English name of each of ``names``. Names that would become equal are left unchanged."""
    translated = {name: english_name(name) for name in names}
    taken = list(translated.values())
    return {name: english if taken.count(english) == 1 else name for name, english in translated.items()}


def english_columns(schema: TableSchema) -> dict[str, str]:
    """Return the English name of each column.

    If the schema uses that name as an alias of another column, return the column's own first English alias.
    """
    names = english_names(field.name for field in schema.fields)
    aliases = {alias for field in schema.fields for alias in field.aliases}
    for field in schema.fields:
        if names[field.name] in aliases.difference(field.aliases):
            names[field.name] = next(filter(str.isascii, field.aliases), field.name)
    return names


def field_in_english(name: str, schema: TableSchema) -> Field | None:
    """Return the only field whose English name is ``name``, ignoring case, spaces and underscores."""
    words = words_in_english(name)
    if not words or name in schema.unshown:
        return None
    fields = [field for field in schema.fields if field.name in words]
    if len(fields) != 1:
        return None
    is_unshown = name != english_name(fields[0].name) and _spelling(name) in map(_spelling, schema.unshown)
    return None if is_unshown else fields[0]


def words_in_english(name: str) -> Sequence[str]:
    """Return the Chinese words whose English name is ``name``, ignoring case, spaces and underscores."""
    return _words_by_spelling().get(_spelling(name), ()) if name.isascii() else ()


@cache
def _words_by_spelling() -> Mapping[str, list[str]]:
    words: dict[str, list[str]] = {}
    for word, english in _words().items():
        words.setdefault(_spelling(english), []).append(word)
    return words


def _spelling(name: str) -> str:
    return name.lower().translate(_WITHOUT_SEPARATORS)


def choice_in_english(text: str, choices: Iterable[str]) -> str:
    """Return the only choice whose English name is ``text``, ignoring case; else ""."""
    words = _words_by_english_name().get(text.lower()) if text.isascii() else None
    if not words:
        return ""
    named = [word for word in choices if word in words]
    return named[0] if len(named) == 1 else ""


@cache
def _words_by_english_name() -> Mapping[str, set[str]]:
    """Return the Chinese words under each English name that is shown or offered, in lower case."""
    words: dict[str, set[str]] = {}
    for word in _words():
        for english in (english_word(word), offered_choice(word)):
            words.setdefault(english.lower(), set()).add(word)
    return words


def unit_in_english(text: str, units: Collection[str]) -> str:
    """Return the unit that ``text`` names in English, in the plural or in the singular; else ""."""
    plurals = ("people",) if text.lower() == "person" else (f"{text}s", f"{text}es")
    forms = (text, *plurals, text.removesuffix("s"))
    return next(filter(None, (choice_in_english(form, units) for form in forms)), "")


def scheme_in_english(name: str, listed: Mapping[str, str]) -> str:
    """Return the slug of the ``listed`` scheme whose English title is ``name`` in any spelling, or ""."""
    if not name.isascii():
        return ""
    letters = _letters(name)
    return next((slug for slug, title in listed.items() if _english_letters(title) == letters), "")


@cache
def _english_letters(title: str) -> str | None:
    """Return the letters of a scheme's English title; None if it has no such title."""
    return _letters(english_word(title)) if title in _words() else None


def _letters(text: str) -> str:
    return "".join(filter(str.isalnum, text.lower()))

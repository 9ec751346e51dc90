"""The names of owners and accounts as pages print them."""

from __future__ import annotations

from generator.core.language import _, stored_word, translate_message, translate_term
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import current_language
from generator.core.values.book_kinds import group_number

# Ordinary words that villages use as a book's whole name. Any other name is the village's own, and stays.
_COMMON_NAMES = frozenset(
    (
        stored_word("合作社", "Cooperative", context="book"),
        stored_word("经济合作社", "Economic cooperative", context="book"),
        stored_word("股份经济合作社", "Shareholding cooperative", context="book"),
        stored_word("基本户", "Main account", context="book"),
        stored_word("一般户", "General account", context="book"),
        stored_word("专户", "Special account", context="book"),
        stored_word("代管户", "Account held in trust", context="book"),
        stored_word("定期存款", "Fixed deposit", context="book"),
    )
)


def group_name(name: str) -> str:
    """Return the name of a villagers' group in the current language: Group 1 for 一组, and for a bare 1."""
    return _("Group {number}").format(number=name) if name.isdecimal() else book_name(name)


def book_name(name: str) -> str:
    """Return the name of an owner or an account in the current language: Group 1 for 一组."""
    term = translate_term(name)
    if term != name or name.isascii():
        return term
    language = current_language()
    if language is None or language.code != ENGLISH:
        return term
    if name in _COMMON_NAMES:
        return translate_message(name)
    number = group_number(name)
    return term if number is None else _("Group {number}").format(number=number)

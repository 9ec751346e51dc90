"""Names the columns, choices and examples in a message as the files of an English county spell them.

Checks fill their messages with the schemas' Chinese names. An English reader in a Chinese county sees such a
name with its meaning, because the files have the Chinese. In an English county, the reader sees English only.
"""

from __future__ import annotations

import re

from generator.core.language.languages import ENGLISH
from generator.core.language.translate import current_language

_COLUMN_PLACEHOLDERS = ("column", "columns")
# The placeholders that quote a file, so that the reader can find the text there.
_QUOTING_PLACEHOLDERS = ("value", "text", "typed", "heading", "word", "about", "sheet")


def english_fact(placeholder: str, text: str) -> str:
    """Return the value of a message's ``placeholder`` in English, if it is a name or a list of names."""
    if text.isascii() or placeholder in _QUOTING_PLACEHOLDERS:
        return text
    name = _english_name(placeholder, text)
    if name is not None:
        return name
    words = re.split("[、，,] ?", text)
    names = [_english_name(placeholder, word) for word in words]
    if None in names:
        return text
    # A plain comma separates the headings of a CSV file, which the reader may copy.
    separator = "," if re.search(",[^ ]", text) else ", "
    return separator.join(map(str, names))


def _english_name(placeholder: str, word: str) -> str | None:
    """Return the English for a column, a choice, another term or an example; None for any other word."""
    # Every command of an English county loads this module, and few of them print a Chinese name.
    from generator.core.values.english_examples import english_examples
    from generator.core.values.names import names_in

    names = names_in(ENGLISH)
    name = names.column(word) if placeholder in _COLUMN_PLACEHOLDERS else names.choice(word)
    if name.isascii():
        return name
    language = current_language()
    if language is not None:
        translation = language.terms.get(word) or language.messages.get(word)
        if translation:
            return translation
    return english_examples().get(word) if placeholder == "example" else None

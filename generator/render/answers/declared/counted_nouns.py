"""Lets the translation of a declared sentence name what a number counts.

A Chinese unit such as 个 or 项 counts anything, so its translation, "item", suits few sentences.
A translation may give the plural forms of a better noun straight after the placeholder, as in
``{建制村:sum}[village|villages]``.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache

from generator.core.language.translate import current_language
from generator.core.values.answer_rule import pieces_of
from generator.render.answers.figures import Figure, number
from generator.render.parts.number_text import unrounded

_NOUN = re.compile(r"\[([^][|]+(?:\|[^][|]+)+)\]")


@lru_cache(maxsize=4_096)
def pieces_with_nouns(wording: str) -> tuple[tuple[str, str | None, str, tuple[str, ...]], ...]:
    """Return the ``pieces_of`` a template, each with the plural forms of the noun after its placeholder."""
    pieces = pieces_of(wording)
    with_nouns = []
    noun = None
    for place, (words, name, operation) in enumerate(pieces, 1):
        own_words = words[noun.end() :] if noun else words
        noun = _NOUN.match(pieces[place][0]) if name and place < len(pieces) else None
        forms = tuple(noun[1].split("|")) if noun else ()
        with_nouns.append((own_words, name, operation, forms))
    return tuple(with_nouns)


def with_noun(figure: Figure, forms: Sequence[str]) -> str:
    """Return the text of ``figure``, with one of the plural ``forms`` in place of its unit."""
    language = current_language()
    if not forms or figure.value is None or language is None:
        return figure.text
    is_whole = figure.value == int(figure.value)
    noun = language.form_for(forms, int(figure.value)) if is_whole else forms[-1]
    return figure.text.replace(number(figure.value, figure.unit).text, f"{unrounded(figure.value)} {noun}")

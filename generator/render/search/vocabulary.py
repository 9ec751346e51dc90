"""The one file of words and sounds with which every village of a county reads a question.

The words come from vocabulary.txt, whose comments explain the marks with which its lines begin.
"Sounds" list the common characters, and those of the words, by their pinyin syllable.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from generator.core.values.site import File
from generator.read.formats.pinyin import common_characters
from generator.render.parts.synonyms import synonym_lines
from generator.render.search.village_search import compact, search_url

WORDS = "words.json"
_SOURCE = Path(__file__).with_name("vocabulary.txt")
_KINDS = ("-", "+", "?", "!", "~")
_SUBJECTS = "@"
_COMMENT = "#"
_RELATED = ">"
_ENGLISH = "="
_FIGURES = "%"


class _Concept(NamedTuple):
    """Words of about one meaning; ``kind`` is their line's mark."""

    kind: str
    words: list[str]
    related: list[str]


def words_file(everyday_words: Mapping[str, Sequence[str]], *, is_english_only: bool = False) -> File:
    """Return the package's concepts, widened by a county's ``everyday_words``, and the characters' sounds.

    A county's words only help to rank: they make no two words mean the same, so they cannot lead to a
    computed answer that the question did not ask for. A site that ``is_english_only`` gets no Chinese words.
    """
    concepts: list[_Concept] = []
    subjects: dict[str, str] = {}
    english: dict[str, str] = {}
    figures: dict[str, str] = {}
    for line in _SOURCE.read_text(encoding="utf-8").splitlines():
        first, _blank, rest = line.partition(" ")
        if first.startswith(_SUBJECTS):
            subjects[first.removeprefix(_SUBJECTS)] = rest
        elif first.startswith(_ENGLISH):
            english[first.removeprefix(_ENGLISH)] = rest
        elif first.startswith(_FIGURES):
            figures[first.removeprefix(_FIGURES)] = rest
        elif line and first != _COMMENT:
            kind = first if first in _KINDS else ""
            words, _mark, related = line.removeprefix(kind).partition(_RELATED)
            concepts.append(_Concept(kind, words.split(), related.split()))
    path = f"{search_url('')}{WORDS}"
    if is_english_only:
        return File(path, compact(_english_tables(english, figures)))
    by_word = {word: concept for concept in reversed(concepts) for word in concept.words}
    for word, meant in everyday_words.items():
        if word not in by_word or by_word[word].kind not in ("", "~"):
            by_word[word] = _Concept("", [word], [])
            concepts.insert(0, by_word[word])
        concept = by_word[word]
        concept.related.extend(word for word in meant if word not in (*concept.words, *concept.related))
    rows = [(known.kind, " ".join(known.words), " ".join(known.related)) for known in concepts]
    sounds = common_characters("".join(by_word))
    tables = {"concepts": rows, "synonyms": synonym_lines(), "subjects": subjects, "sounds": sounds}
    return File(path, compact(tables | {"english": english, "figures": figures}))


def _english_tables(english: Mapping[str, str], figures: Mapping[str, str]) -> dict[str, object]:
    """Return the tables with only their English words. The terms for one Chinese word remain ``alike``."""
    english_figures = {}
    for kind, words in figures.items():
        english_figures[kind] = ",".join(filter(str.isascii, words.split(",")))
    return {
        "concepts": [],
        "synonyms": [],
        "subjects": {},
        "sounds": {},
        "alike": {terms.partition(",")[0]: terms for terms in english.values()},
        "figures": english_figures,
    }

"""The file of synonyms that all villages of a county search with. synonyms.txt explains its own format."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from generator.core.names.pinyin import common_characters
from generator.core.values.site import File
from generator.render.search.village_search import compact, search_url

_SOURCE = Path(__file__).with_name("synonyms.txt")
_MARKS = ("-", "~")


class _Synonyms(NamedTuple):
    """One line of synonyms.txt."""

    mark: str
    words: list[str]
    related: list[str]


def words_file(everyday_words: Mapping[str, Sequence[str]], *, is_english_only: bool = False) -> File:
    """Return the built-in synonyms with a county's ``everyday_words``, and the pinyin of the characters.

    A site that ``is_english_only`` gets no Chinese words.
    """
    lines = list(_built_in_lines())
    for word, meant in everyday_words.items():
        line = next((line for line in lines if word in line.words and not line.mark), None)
        if line is None:
            line = _Synonyms("", [word], [])
            lines.insert(0, line)
        line.related.extend(meant)
    sounds = {}
    if is_english_only:
        lines = [_Synonyms(mark, _english(words), _english(related)) for mark, words, related in lines]
    else:
        sounds = common_characters("".join(word for line in lines for word in line.words))
    synonyms = [line for line in lines if line.words]
    return File(f"{search_url('')}words.json", compact({"synonyms": synonyms, "sounds": sounds}))


def _built_in_lines() -> Iterator[_Synonyms]:
    for line in _SOURCE.read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            mark = line[0] if line.startswith(_MARKS) else ""
            words, _sign, related = line.removeprefix(mark).partition(">")
            yield _Synonyms(mark, words.split(), related.split())


def _english(words: list[str]) -> list[str]:
    return [word for word in words if word.isascii()]

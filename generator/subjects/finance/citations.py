"""Reads the references by which a record names a contract, a project or a voucher."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import NamedTuple

from generator.core.language.languages import ENGLISH
from generator.core.system.lazy_regex import lazy_regex

# The item that each word of a reference points to. ``ENGLISH_WORDS`` translates the words.
ITEM_OF = {
    "合同": "contracts",
    "项目": "projects",
    "专项": "special_funds",
    "往来": "debts",
    "应收": "receivables",
    "补偿": "land_compensation",
    "分配": "distribution",
}
VOUCHER = "凭证"
# Records contain these words, so they never come from a translation.
ENGLISH_WORDS = {
    "合同": "contract",
    "项目": "project",
    "专项": "fund",
    "往来": "debt",
    "应收": "receivable",
    "补偿": "compensation",
    "分配": "distribution",
    VOUCHER: "voucher",
}
_STANDARD_WORDS = {english: word for word, english in ENGLISH_WORDS.items()}
_LEADING_WORD = lazy_regex(rf"{'|'.join(ENGLISH_WORDS)}|(?ai:{'|'.join(_STANDARD_WORDS)})(?=[: ])")
# English prose has brackets such as "(project manager)", so an English citation's keys must have a digit.
_NUMBERED_KEY = r"[A-Za-z-]*+[0-9][A-Za-z0-9-]*+"
# Two or more keys, separated by a comma or by 和 or 及 ("and"), as in X01、X02.
_KEYS = lazy_regex("[A-Za-z0-9-]++(?: *[、，,和及] *[A-Za-z0-9-]++)+")
_SEPARATOR = lazy_regex("[;,、\n]")


class Ref(NamedTuple):
    """A reference such as 合同 2024-03 ("contract 2024-03"). ``word`` is "" if only the key was written."""

    word: str
    key: str

    def __str__(self) -> str:
        return f"{self.word} {self.key}".strip()

    def written_in(self, language: str) -> str:
        """Return the reference as a county with this ``language`` setting writes it in a ``link`` cell."""
        word = ENGLISH_WORDS.get(self.word, self.word) if language == ENGLISH else self.word
        return f"{word} {self.key}".strip()

    def citation_in(self, language: str) -> str:
        """Return the text that cites the reference at the end of a description."""
        english = f" ({self.written_in(ENGLISH)})"
        if language == ENGLISH and citations_in(english, (self.word,)) == [self]:
            return english
        return f"（{self}）"


class Citation(NamedTuple):
    """A citation in brackets: its ``text`` as written, its standard ``word``, and its key or run of keys."""

    text: str
    word: str
    key: str


def split_cell(cell: str) -> list[str]:
    """Split a cell at commas and similar separators, after converting full-width characters to ASCII."""
    parts = _SEPARATOR.split(unicodedata.normalize("NFKC", cell))
    return [part.strip() for part in parts if part.strip()]


@lru_cache(maxsize=4_096)
def read_refs(cell: str) -> tuple[Ref, ...]:
    """Parse the references in a ``link`` cell. In 专项 X01、X02 ("fund X01, X02") both keys are funds."""
    refs = []
    word = ""
    for part in split_cell(cell):
        key = part
        if match := _LEADING_WORD.match(part):
            word = _STANDARD_WORDS.get(match[0].lower(), match[0])
            key = part[match.end() :]
        refs.append(Ref(word, key.lstrip(": ")))
    return tuple(dict.fromkeys(refs))


def link_cell(refs: Iterable[Ref], language: str) -> str:
    """Return the ``link`` cell with which a county of this ``language`` names ``refs``."""
    separator = "; " if language == ENGLISH else "；"
    return separator.join(ref.written_in(language) for ref in refs)


def names_voucher(cell: str) -> bool:
    """Return whether a ``link`` cell refers to a voucher."""
    return VOUCHER in cell or any(ref.word == VOUCHER for ref in read_refs(cell))


def bracketed_refs(text: str) -> tuple[Ref, ...]:
    """Return the references in brackets in ``text``. Ledgers without a link column write them this way."""
    if "（" not in text and "(" not in text:
        return ()
    return tuple(Ref(word, key) for word, key in citations_in(text, tuple(ITEM_OF)))


@lru_cache(maxsize=64)
def citation_pattern(words: tuple[str, ...]) -> re.Pattern[str]:
    """Return a regex for a citation such as （项目 2026-02）, "(project 2026-02)".

    Its two groups are the word as written and the key. A key with characters other than letters, digits and
    hyphens must follow a space, and may contain brackets of its own.
    """
    key = r"(?: |(?=[A-Za-z0-9-]+[）)]))((?:[^（）()\n]|[（(][^（）()\n]*+[）)])++)"
    spellings = list(map(re.escape, words))
    for english in filter(None, map(ENGLISH_WORDS.get, words)):
        spellings.append(rf"(?ai:{english})(?= {_NUMBERED_KEY}(?:, ?{_NUMBERED_KEY})*+[）)])")
    return re.compile(rf"[（(]({'|'.join(spellings)}){key}[）)]")


def written_citations(text: str, words: tuple[str, ...]) -> Iterator[Citation]:
    """Yield the citations in ``text`` that begin with one of ``words``, or with its English form."""
    for match in citation_pattern(words).finditer(text):
        word = match[1] if match[1] in words else _STANDARD_WORDS[match[1].lower()]
        yield Citation(match[0], word, match[2])


def without_citation(text: str, ref: Ref) -> str:
    """Return a description without the citation of ``ref`` that the program added in either language."""
    return text.replace(ref.citation_in(ENGLISH), "").replace(ref.citation_in(""), "")


def citations_in(text: str, words: tuple[str, ...]) -> list[tuple[str, str]]:
    """Return the word and key of each citation. （专项 X01、X02）, "(fund X01, X02)", counts as two."""
    return [
        (word, key)
        for _text, word, run in written_citations(text, words)
        for key in (re.split(" *[、，,和及] *", run) if _KEYS.fullmatch(run) else (run,))
    ]

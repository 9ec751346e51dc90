"""Reads the references by which a record names a contract, a project or a voucher."""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex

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
_KEYS = lazy_regex("[A-Za-z0-9-]++(?: *[、，,和及] *[A-Za-z0-9-]++)+")
_SEPARATOR = lazy_regex("[;,、\n]")


class Ref(NamedTuple):
    """A reference such as 合同 2024-03 ("contract 2024-03"). ``word`` is "" if only the key was written."""

    word: str
    key: str

    def __str__(self) -> str:
        return f"{self.word} {self.key}".strip()


def split_cell(cell: str) -> list[str]:
    """Split a cell at commas and similar separators, after converting full-width characters to ASCII."""
    parts = _SEPARATOR.split(unicodedata.normalize("NFKC", cell))
    return [part.strip() for part in parts if part.strip()]


@lru_cache(maxsize=4_096)
def read_refs(cell: str) -> tuple[Ref, ...]:
    """Parse the references in a ``link`` cell. In 专项 X01、X02 ("fund X01, X02") both keys are funds."""
    found = []
    word = ""
    for part in split_cell(cell):
        word = next((one for one in (*ITEM_OF, VOUCHER) if part.startswith(one)), word)
        found.append(Ref(word, part.removeprefix(word).lstrip(": ")))
    return tuple(dict.fromkeys(found))


def bracketed_refs(text: str) -> tuple[Ref, ...]:
    """Return the references in brackets in ``text``. Ledgers without a link column write them this way."""
    if "（" not in text and "(" not in text:
        return ()
    return tuple(Ref(word, key) for word, key in citations_in(text, tuple(ITEM_OF)))


@lru_cache(maxsize=64)
def citation_pattern(words: tuple[str, ...]) -> re.Pattern[str]:
    """Return a regex for a citation such as （项目 2026-02）, "(project 2026-02)".

    Its two groups are the word and the key. A key with characters other than letters, digits and hyphens must
    follow a space, and may contain brackets of its own.
    """
    key = r"(?: |(?=[A-Za-z0-9-]+[）)]))((?:[^（）()\n]|[（(][^（）()\n]*+[）)])++)"
    return re.compile(rf"[（(]({'|'.join(map(re.escape, words))}){key}[）)]")


def citations_in(text: str, words: tuple[str, ...]) -> list[tuple[str, str]]:
    """Return the word and key of each citation. （专项 X01、X02）, "(fund X01, X02)", counts as two."""
    return [
        (word, key)
        for word, run in citation_pattern(words).findall(text)
        for key in (re.split(" *[、，,和及] *", run) if _KEYS.fullmatch(run) else (run,))
    ]

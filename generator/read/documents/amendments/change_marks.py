"""The marks by which the ordinary fields of rules say what an amendment does.

An article's text begins with a mark such as "[add]", and a line such as "Amends: 2026-07-20" names the
edition. Forms, comparisons and downloads therefore keep an amendment's meaning, under any version of the
schema.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from enum import StrEnum
from typing import cast

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.article_numbers import NAMED, read_label
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import folded
from generator.read.formats.cells.simplified import simplified

# The number of an article: (2,) for Article 2, and (2, 1) for 2.1, 2a or 第二条之一.
ArticleNumber = tuple[int, ...]

_KEYS = MeaningWords("change_keys")
_MARKED = lazy_regex(r"(?s)[\[【(（]([^\]】)）]{1,20})[\]】)）]\s*(.*)")
_NOTE = lazy_regex(r"([^:：]{1,40})[:：]\s*(\S.*)")


class KeyRole(StrEnum):
    """What a key or a mark of an amendment stands for. The words are in ``change_keys.yaml``."""

    UNKNOWN = ""
    AMENDS = "amends"
    REPLACES = "replaces"
    # A list of changes, the kind of one change, or a description of it.
    CHANGES = "changes"
    REPLACE = "replace"
    ADD = "add"
    REPEAL = "repeal"
    ARTICLE = "article"
    NUMBER = "number"
    SERIAL = "serial"
    TEXT = "text"
    WAS = "was"
    AFTER = "after"
    SECTION = "section"
    TITLE = "title"
    NOTE = "note"
    START = "start"
    YES = "yes"


ACTIONS = (KeyRole.REPLACE, KeyRole.ADD, KeyRole.REPEAL)
LINKS = (KeyRole.AMENDS, KeyRole.REPLACES)


def key_role(words: str) -> KeyRole:
    """Return what a key or a single word stands for."""
    return KeyRole(_KEYS.value_of(words.replace("_", " ").strip(" .。")) or "")


def word_for(role: KeyRole, key: str) -> str:
    """Return the usual word for ``role``, in the language of the known ``key``."""
    lists = [cast("Mapping[str, str]", section["words"]) for section in _KEYS.sections.values()]
    spelling = folded(simplified(key))
    words = next((words for words in lists if spelling in map(folded, words)), lists[0])
    return next(word for word, value in words.items() if value == role)


def marked(role: KeyRole, text: str, key: str) -> str:
    """Return ``text`` behind the mark of ``role``, in the language of ``key``."""
    return f"[{word_for(role, key)}] {text}".strip()


def read_mark(text: str) -> tuple[KeyRole, str]:
    """Return the mark that begins a paragraph, and the rest. A word such as "Repealed" is a mark too."""
    match = _MARKED.fullmatch(text)
    role = key_role(match[1]) if match else KeyRole.UNKNOWN
    if match and role in (*ACTIONS, KeyRole.WAS, KeyRole.AFTER):
        return role, match[2]
    if key_role(text) is KeyRole.REPEAL:
        return KeyRole.REPEAL, ""
    return KeyRole.UNKNOWN, text


def has_mark(text: str) -> bool:
    """Return whether a text begins with an action in square brackets, as ``marked`` writes it."""
    return text.startswith("[") and read_mark(text)[0] in ACTIONS


def read_note(paragraph: str) -> tuple[str, str] | None:
    """Return the heading and the value of a line such as "Status: Repealed"; None for any other."""
    match = _NOTE.fullmatch(paragraph)
    return (match[1], match[2]) if match else None


def read_link(paragraph: str) -> tuple[KeyRole, str] | None:
    """Return the role and the value of a line such as "Amends: 2026-07-20"; None for any other."""
    note = read_note(paragraph)
    if note and (role := key_role(note[0])) in LINKS:
        return role, note[1]
    return None


def linked_text(paragraphs: Iterable[str], role: KeyRole) -> str:
    """Return the words by which ``paragraphs`` name the text that they amend or replace, or ""."""
    links = filter(None, map(read_link, paragraphs))
    return next((value for link_role, value in links if link_role is role), "")


def read_number(text: str) -> ArticleNumber:
    """Return the number in a text that only cites an article; () for any other text."""
    label = read_label(text.replace("_", " ").strip())
    if label is None:
        return ()
    # A label with only a letter, such as (a), does not cite an article.
    has_numerals = label.style == NAMED or "1" in label.style or not label.style.isascii()
    if not has_numerals:
        return ()
    if not label.rest:
        return label.number
    # An inserted article has a letter after its number: 2a gives (2, 1).
    is_inserted = len(label.rest) == 1 and label.rest.isascii() and label.rest.isalpha()
    return (*label.number, ord(label.rest.lower()) - ord("a") + 1) if is_inserted else ()

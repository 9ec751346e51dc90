"""Names the topics and the answers of answers.yaml in a language.

A topic is one word, or two that a colon joins. Each word is a column, or one of the program's own.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from generator.core.values.item import DisclosureItem
from generator.core.values.names import names_in
from generator.read.formats.cells.header_names import PARTY_COLUMNS, SINGLE_AMOUNT
from generator.read.formats.cells.row_words import ANSWERS
from generator.subjects.finance.citations import ENGLISH_WORDS

# Row, title, heading, spelling, hidden column, link, resolution and welfare list.
_OWN_TOPICS = ("行", "标题", "表头", "写法", "隐藏的列", "关联", "决议", "救助名单")
_OWN_ANSWERS = (*ANSWERS, "照收", "无", "公示")
_JOINER = ":"
# The answers on these topics are references such as 合同 2024-03, and a wording may end with one.
_LINK_TOPICS = ("关联", "决议")
_LINK_WORDS = {**ENGLISH_WORDS, "决议": "resolution"}


class AnswerNames:
    """The names of the words in the answers about one item. A word that has none stays as it is."""

    def __init__(self, language: str, versions: Sequence[DisclosureItem]) -> None:
        fields = versions[-1].schema.fields if versions else ()
        names = names_in(language, versions[-1].schema if versions else None)
        columns = [field.name for field in fields]
        self._topics = _distinct({word: names.column(word) for word in (*_OWN_TOPICS, *columns)})
        answers = {word: names.choice(word) for word in _OWN_ANSWERS}
        answers |= {name: names.column(name) for name in (*PARTY_COLUMNS, SINGLE_AMOUNT, *columns)}
        for field in fields:
            answers |= {word: names.stored_cell(field, word) for word in field.constraints.get("enum", ())}
        self._answers = _distinct(answers)
        self._link_words = _LINK_WORDS if names.is_english else {}

    def written(self, topic: str, answer: str) -> tuple[str, str]:
        """Return a topic and its answer as the file has them."""
        named = _JOINER.join(self._topics.get(word, word) for word in topic.split(_JOINER))
        return named, answer if named == topic else self._answers.get(answer, answer)

    def meant(self, topic: str, answer: str) -> tuple[str, str]:
        """Return the topic and the answer from which ``written`` made these."""
        own_topic = _JOINER.join(_word_named(word, self._topics) for word in topic.split(_JOINER))
        return own_topic, answer if own_topic == topic else _word_named(answer, self._answers)

    def written_reference(self, topic: str, text: str) -> str:
        """Return a wording or an answer on ``topic`` with its reference as the file has it."""
        return _with_reference_word(text, self._link_words) if topic in _LINK_TOPICS else text

    def meant_reference(self, topic: str, text: str) -> str:
        """Return the text from which ``written_reference`` made ``text``."""
        own_words = {name: word for word, name in self._link_words.items()}
        return _with_reference_word(text, own_words) if topic in _LINK_TOPICS else text


def _with_reference_word(text: str, words: Mapping[str, str]) -> str:
    summary, bar, reference = text.rpartition("|")
    word, space, key = reference.partition(" ")
    return f"{summary}{bar}{words.get(word, word)}{space}{key}"


def _distinct(names: Mapping[str, str]) -> dict[str, str]:
    """Return ``names`` without those that two words share, which could not be read back."""
    uses = Counter(names.values())
    return {word: name for word, name in names.items() if uses[name] == 1}


def _word_named(written: str, names: Mapping[str, str]) -> str:
    return next((word for word, name in names.items() if name == written), written)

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

_OWN_TOPICS = ("行", "标题", "表头", "写法", "隐藏的列", "关联", "决议", "救助名单")
_OWN_ANSWERS = (*ANSWERS, "照收", "无", "公示")
_JOINER = ":"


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

    def written(self, topic: str, answer: str) -> tuple[str, str]:
        """Return a topic and its answer as the file has them."""
        named = _JOINER.join(self._topics.get(word, word) for word in topic.split(_JOINER))
        return named, answer if named == topic else self._answers.get(answer, answer)

    def meant(self, topic: str, answer: str) -> tuple[str, str]:
        """Return the topic and the answer from which ``written`` made these."""
        own = _JOINER.join(_word_named(word, self._topics) for word in topic.split(_JOINER))
        return own, answer if own == topic else _word_named(answer, self._answers)


def _distinct(names: Mapping[str, str]) -> dict[str, str]:
    """Return ``names`` without those that two words share, which could not be read back."""
    uses = Counter(names.values())
    return {word: name for word, name in names.items() if uses[name] == 1}


def _word_named(written: str, names: Mapping[str, str]) -> str:
    return next((word for word, name in names.items() if name == written), written)

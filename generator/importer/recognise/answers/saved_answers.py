"""Stores clerks' answers about ambiguous labels in each village's answers.yaml.

The labels can hold names, so the file is in the private content folder.
A wording is a label without its numbers, dates and punctuation. A topic is the kind of question that was
answered about it, such as the row's role or its category.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from generator.core.config.config_reader import Section, load_section
from generator.core.config.county_config import CountyConfig
from generator.core.config.county_language import in_county_language
from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.values.finding import SetupError
from generator.core.values.village import Village
from generator.importer.recognise.answers.answer_names import AnswerNames
from generator.read.folders.find_files import ANSWERS

# The answers of one item by topic and wording.
Topics = dict[str, dict[str, str]]
_MAX_WORDING_LENGTH = 200


@dataclass(frozen=True, slots=True)
class ItemAnswers:
    """One village's answers about one item.

    ``saved`` come from the file, ``learnt`` were recorded in this import. ``given`` are the values that the
    clerk supplied for this import, by column and text, whether or not that text occurs in a sheet.
    """

    saved: Topics = field(default_factory=dict)
    learnt: Topics = field(default_factory=dict)
    store: SavedAnswers | None = None
    item: str = ""
    given: Mapping[tuple[str, str], str] = field(default_factory=dict)

    def answer(self, topic: str, wording: str) -> str | None:
        """Return what this village's clerk answered about ``wording``, or None."""
        return self.learnt.get(topic, {}).get(wording, self.saved.get(topic, {}).get(wording))

    def proposal(self, topic: str, wording: str) -> str | None:
        """Return what all villages that know ``wording`` answered, or None; it is never more than a guess."""
        answers = self.store.everywhere(self.item, topic, wording) if self.store else set()
        return answers.pop() if len(answers) == 1 else None

    def learn(self, topic: str, wording: str, answer: str) -> None:
        """Record an answer; it is saved only if a table of this village and item is saved."""
        if wording and len(wording) <= _MAX_WORDING_LENGTH and wording.isprintable():
            self.learnt.setdefault(topic, {})[wording] = answer


def answers_path(config: CountyConfig, folder: str) -> Path | None:
    """Return the file of answers of the village in ``folder``; None without a private content folder."""
    root = config.settings.private_content
    return None if root is None else root / folder / ANSWERS


class SavedAnswers:
    """The answers of all villages; each file is loaded on first use."""

    def __init__(self, config: CountyConfig, given: Mapping[tuple[str, str], str]) -> None:
        self._config = config
        self._given = given
        self._loaded: dict[Path, dict[str, Topics]] = {}
        self._learnt: dict[tuple[str, str], Topics] = {}
        self._all: dict[tuple[str, str, str], set[str]] | None = None

    def of(self, village: Village | None, item: str) -> ItemAnswers:
        """Return the answers for a village and item; raises SetupError for a broken file."""
        if village is None:
            return ItemAnswers(given=self._given)
        saved = self._load(answers_path(self._config, village.folder)).get(item, {})
        learnt = self._learnt.setdefault((village.folder, item), {})
        return ItemAnswers(saved, learnt, self, item, self._given)

    def everywhere(self, item: str, topic: str, wording: str) -> set[str]:
        """Return the answers that any village gave about a wording."""
        root = self._config.settings.private_content
        if self._all is None:
            self._all = {}
            if root:
                for path in root.glob(f"*/*/{ANSWERS}"):
                    # Another village's broken file is reported when that village imports.
                    with suppress(SetupError):
                        for entry in _flatten(self._load(path)):
                            self._all.setdefault(entry[:3], set()).add(entry[3])
        return set(self._all.get((item, topic, wording), ()))

    def file_with_new(self, village: Village, items: Iterable[str]) -> str | None:
        """Return the village's file with what was learnt about ``items``, or None if nothing is new."""
        before = self._load(answers_path(self._config, village.folder))
        learnt = {item: self._learnt.get((village.folder, item), {}) for item in items}
        if set(_flatten(learnt)) <= set(_flatten(before)):
            return None
        return _to_yaml(
            {entry[:3]: entry[3] for entry in (*_flatten(before), *_flatten(learnt))}, self._config
        )

    def _load(self, path: Path | None) -> Mapping[str, Topics]:
        if path is None or path.is_symlink():
            return {}
        if path not in self._loaded:
            items = load_section(path, self._config.root).entries() if path.is_file() else ()
            self._loaded[path] = {item: self._read_topics(item, topics) for item, topics in items}
        return self._loaded[path]

    def _read_topics(self, item: str, section: Section) -> Topics:
        language = ENGLISH if any(topic[:1].isascii() for topic in section.names()) else ""
        names = AnswerNames(language, self._config.catalogue.versions.get(item, ()))
        topics: Topics = {}
        for written, answers in section.entries():
            for wording in answers.names():
                topic, answer = names.meant(written, answers.text(wording, ""))
                own_wording = names.meant_reference(topic, wording)
                topics.setdefault(topic, {})[own_wording] = names.meant_reference(topic, answer)
        return topics


def _flatten(items: Mapping[str, Topics]) -> list[tuple[str, str, str, str]]:
    return [
        (item, topic, wording, answer)
        for item, topics in items.items()
        for topic, answers in topics.items()
        for wording, answer in answers.items()
    ]


def _to_yaml(answers: Mapping[tuple[str, str, str], str], config: CountyConfig) -> str:
    """Return the text of a file of answers in the county's language; equal answers give the same bytes."""
    comment = _(
        "# Answers given while importing sheets. They can hold names: "
        "keep them out of the public repository. Written by cunwu import; may be edited by hand."
    )
    lines = [in_county_language(config.root, comment)]
    items = {item for item, _topic, _wording in answers}
    names = {
        item: AnswerNames(config.settings.language, config.catalogue.versions.get(item, ())) for item in items
    }
    last = ("", "")
    for (item, topic, wording), answer in sorted(answers.items()):
        named_topic, named_answer = names[item].written(topic, answer)
        texts = (names[item].written_reference(topic, text) for text in (wording, named_answer))
        quoted = [json.dumps(text, ensure_ascii=False) for text in (named_topic, *texts)]
        if item != last[0]:
            lines.append(f"{item}:")
        if (item, topic) != last:
            lines.append(f"  {quoted[0]}:")
        lines.append(f"    {quoted[1]}: {quoted[2]}")
        last = (item, topic)
    return "\n".join(lines) + "\n"

"""Stops a committed record whose title or note says that it is not what its path says.

For example, a file in the folder of ledgers may be titled as a budget, or name another village.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property

from generator.core.config.config_reader import load_section
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.record_text import RecordText, TextRole
from generator.core.values.resource import Resource
from generator.core.values.village import Village
from generator.read.documents.document_texts import document_texts, shows_own_status
from generator.read.folders.find_files import ANSWERS, VillageFiles, walk_county
from generator.read.folders.shown_files import ShownFiles
from generator.read.grids.schema_roles import reports_accounts
from generator.read.grids.titles.title_answers import accepted_in, is_acceptance, wording_of
from generator.read.grids.titles.title_meaning import (
    OTHER_BODY,
    OTHER_BOOK,
    OTHER_LIST,
    TitleObjection,
    meaning_objections,
    reports_money,
    unclear_objections,
)
from generator.read.grids.titles.titled_villages import OTHER_VILLAGE, village_objections
from generator.read.grids.village_columns import other_village_row
from generator.read.registers.village_words import read_words
from generator.read.stems.village_files import list_files
from generator.read.tables.row_doubts import as_note

# With these findings, a record's money was not received or paid by the village.
_NOT_THE_VILLAGES = (OTHER_BOOK, OTHER_LIST, OTHER_BODY, OTHER_VILLAGE)


class TitleCheck:
    """Compares the titles and notes of a county's records with their paths."""

    def __init__(self, config: CountyConfig, shown: ShownFiles) -> None:
        self._config = config
        self._shown = shown

    def checked(self, resource: Resource, listing: VillageFiles | None = None) -> Resource:
        """Return ``resource`` with an error if a text objects to it, unless the clerk accepted that text.

        A file that is already published keeps its page, and shows the error as a note. If it is a plan or
        another body's money, it is also left out of the village's figures.
        """
        objections = list(self._objections(resource))
        accepted = self._accepted(resource, listing) if objections else ()
        unanswered = [asked for asked in objections if wording_of(asked.text.text) not in accepted]
        if not unanswered:
            return resource
        code, facts, text = unanswered[0]
        finding = Finding.of(code, Place(resource.path, text.line), option_hint=_answer(resource), **facts)
        if resource.errors or not self._is_published(resource):
            # The file's other mistakes are not worth fixing.
            return replace(resource, findings=(finding,))
        noted = replace(resource, findings=(*resource.findings, as_note(finding)))
        if code in _NOT_THE_VILLAGES and reports_money(resource.item):
            return noted.left_out_of_totals()
        return noted

    def with_checked_rows(self, resource: Resource) -> Resource:
        """Return ``resource`` with an error at another village's row, or a note if it is published."""
        village = resource.village
        row = other_village_row(resource.table.village_columns, village, lambda: self._villages)
        if row is None:
            return resource
        finding = Finding.of(
            OTHER_VILLAGE, Place(resource.path, resource.table.lines[row]), village=village.name
        )
        if self._is_published(resource):
            finding = as_note(finding)
        return replace(resource, findings=(*resource.findings, finding))

    def _objections(self, resource: Resource) -> Iterator[TitleObjection]:
        item = resource.item
        texts = document_texts(resource) if item.is_document else list(resource.table.titles.texts)
        if reports_accounts(item.schema):
            name = resource.path.rpartition("/")[2].rpartition(".")[0]
            texts.append(RecordText(name, TextRole.NAME))
        yield from village_objections(
            texts, resource.village, lambda: self._slugs, is_document=item.is_document
        )
        if not shows_own_status(resource):
            yield from meaning_objections(texts, item, resource.slug, resource.village)
            if not resource.errors:
                yield from unclear_objections(texts, item, resource.slug, resource.village)

    @cached_property
    def _slugs(self) -> list[str]:
        return [path.parent.name for path in self._config.settings.content.glob("*/*/village.yaml")]

    @cached_property
    def _villages(self) -> Sequence[Village]:
        return walk_county(self._config).villages

    def _is_published(self, resource: Resource) -> bool:
        if resource.private_list.commitment is None:
            return resource in self._shown or self._shown.was_logged_without_state(resource)
        return resource.matches_commitment

    def _accepted(self, resource: Resource, listing: VillageFiles | None) -> set[str]:
        """Return the wordings that the village has accepted for the resource's item."""
        if resource.item.is_private:
            return set(self._accepted_in_private(resource))
        # A public record must read the same where the private repository cannot be reached.
        file = (listing or list_files(resource.village, self._config)).words
        content = file.read() if file else None
        return accepted_in(read_words(content), resource.item.name) if isinstance(content, bytes) else set()

    def _accepted_in_private(self, resource: Resource) -> Iterator[str]:
        root = self._config.settings.private_content
        path = root / resource.village.folder / ANSWERS if root else None
        if path is None or path.is_symlink() or not path.is_file():
            return
        # A broken file answers nothing here, so that the other villages go on. An import reports it.
        with suppress(SetupError):
            topics = dict(load_section(path, self._config.root).entries()).get(resource.item.name)
            for topic, answers in topics.entries() if topics is not None else ():
                texts = (text for text in answers.names() if is_acceptance(topic, answers.text(text, "")))
                yield from map(wording_of, texts)


def _answer(resource: Resource) -> str:
    """Return how to accept a text. The text is not quoted, because it may name a person."""
    if resource.item.is_private:
        answer = _(
            "Only if the record is right as it is, add “{item}: {{title: {{TEXT: accept}}}}” to the "
            "village's private answers.yaml, with the whole text for TEXT"
        )
    else:
        answer = _(
            "Only if the record is right as it is, add the line {item},title,TEXT,accept to the village's "
            "words.csv (header: item,column,word,standard), with the whole text for TEXT"
        )
    return answer.format(item=resource.item.name)

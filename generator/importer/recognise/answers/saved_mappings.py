"""Combines the saved column mappings of county, township and village with newly confirmed ones.

A constant is the value of all rows in a column that the sheet lacks. A topic is a section of the private
answers file, such as the headings or one column's spellings.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from generator.check.arithmetic.balances import RunningBalance
from generator.core.config.county_config import CountyConfig
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.column_mapping import ColumnMapping, with_shared
from generator.core.values.english_names import choice_in_english, english_name
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.resource import WORDS, WordLine
from generator.core.values.village import Village
from generator.importer.recognise.answers.saved_answers import SavedAnswers, answers_path
from generator.importer.recognise.meanings.debt_sides import side_of_debt
from generator.importer.recognise.parsed_table import ParsedTable
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.person_names import names_person
from generator.read.folders.find_files import COUNTY, TOWNSHIP
from generator.read.formats.cells.header_names import Vocabulary, heading_set
from generator.read.grids.row_data.row_answers import wording_of
from generator.read.registers.mapping_file import (
    column_choices,
    confirmed_path,
    confirmed_text,
    load_confirmed,
    mappings_text,
    merged,
    schema_name,
)
from generator.read.registers.village_mappings import item_mappings, mappings_path, stored_mappings
from generator.read.registers.village_words import is_usable, read_words, with_words

# The topics under which the private answers hold the parts of a mapping that may name a person.
_HEADINGS = "表头"
_SPELLINGS = "写法:"
_SHEET_SPECIFIC_ROLES = ("lead", "person", "group", "voucher", "receipts", "date")
_PERIOD_SPECIFIC_NAME = lazy_regex(
    "日|期|时间|[年月季]|起止|批次|号$|备注|说明|事由|状态|状况|进度|阶段|结果"
)
_ROLES_STATED_IN_TITLES = ("entity", "account", "category")


def is_reusable_across_periods(column: Field, item: DisclosureItem) -> bool:
    """Return whether a value that a clerk gives for a whole column may be reused for later sheets."""
    if (
        column.type != "string"
        or column.role in _SHEET_SPECIFIC_ROLES
        or _PERIOD_SPECIFIC_NAME.search(column.name)
    ):
        return False
    # A ledger's category, or whether a list holds payables or receivables, may differ in the next sheet.
    is_of_debts = any(map(side_of_debt, column.constraints.get("enum", ())))
    return not (column.role == "category" and (item.has_check(RunningBalance) or is_of_debts))


def _in_schema_words(key: tuple[str, str], word: str, config: CountyConfig) -> tuple[tuple[str, str], str]:
    """Return an answer about a spelling, with an English column name and choice replaced by the schema's."""
    name, spelling = key
    fields = [field for item in config.catalogue.latest() for field in item.schema.fields]
    named = [field for field in fields if field.name == name]
    for field in named or [field for field in fields if english_name(field.name) == name]:
        choices = {*field.constraints.get("enum", ()), *field.words}
        if choice := word if word in choices else choice_in_english(word, choices):
            return (field.name, spelling), choice
    return key, word


class SavedMappings:
    """The confirmed column mappings; each file is loaded on first use."""

    def __init__(self, config: CountyConfig, new: ColumnMapping) -> None:
        new = replace(new, values=dict(_in_schema_words(*answer, config) for answer in new.values.items()))
        self._config = config
        self._new = new
        self._loaded: dict[str, dict[str, ColumnMapping]] = {}
        self.answers = SavedAnswers(config, new.values)
        # An answer about an open list leaves the word in its cell, unless the word may name somebody.
        given = (
            WordLine(item, *key, word)
            for key, word in new.values.items()
            for item in config.catalogue.versions
        )
        self.words = tuple(
            line
            for line in given
            if is_usable(line, config.catalogue) and not _may_identify_person(line.word)
        )

    def of(self, village: Village | None, item: str) -> ColumnMapping:
        """Return the mapping for a village and item; for an unknown village only the new mapping.

        It lacks the saved constants that a sheet may contradict; see ``usual``.
        """
        new = replace(self._new, columns=self._new_columns(item), constants=self._new_constants(item))
        if village is None:
            return self._replacing(new, item)
        saved = self._saved_mapping(village, item)
        defaults = self.usual(village, item)
        constants = {name: word for name, word in saved.constants.items() if name not in defaults}
        return self._replacing(merged(ColumnMapping(saved.columns, saved.values, constants), new), item)

    def _new_columns(self, item: str) -> dict[str, str]:
        """Return the newly mapped headings, with each English column name replaced by the schema's own."""
        vocabulary = Vocabulary(self._latest(item).schema)
        fields = self._fields(item)
        answers = self._new.columns.items()
        return {text: name if name in fields else schema_name(name, vocabulary) for text, name in answers}

    def _new_constants(self, item: str) -> dict[str, str]:
        """Return the new values for whole columns, by the schema's own column names."""
        vocabulary = Vocabulary(self._latest(item).schema)
        fields = self._fields(item)
        answers = self._new.constants.items()
        return {name if name in fields else schema_name(name, vocabulary): text for name, text in answers}

    def headed(self, village: Village, item: str) -> Sequence[ColumnMapping]:
        """Return the mappings that a village saved for particular headings."""
        return item_mappings(self._config, village.folder, item)

    def file_with_headed(
        self, village: Village, new: Iterable[tuple[str, ColumnMapping]]
    ) -> dict[Path, bytes]:
        """Return the village's mappings.yaml by its path, if the ``new`` mappings of items change it.

        A broken file is left for the clerk to fix.
        """
        saved, error = stored_mappings(self._config, village.folder)
        after = dict(saved)
        for item, mapping in new:
            by_headings = {
                heading_set(column_mapping.headings): column_mapping for column_mapping in after.get(item, ())
            }
            key = heading_set(mapping.headings)
            # The stored ledgers still need the currency and the optional cells of a replaced mapping.
            by_headings[key] = with_shared(mapping, [by_headings.get(key, mapping)])
            after[item] = tuple(by_headings.values())
        if error or after == saved:
            return {}
        text = mappings_text(after, self._config.catalogue.versions, self._config.settings.language)
        return {mappings_path(self._config, village.folder): text.encode()}

    def _replacing(self, mapping: ColumnMapping, item: str) -> ColumnMapping:
        """Return ``mapping`` without the answers that belong in words.csv."""
        versions = self._config.catalogue.versions
        item_lines = (
            line for line in self.words if item in (line.item, versions[line.item][-1].accepts.also_holds)
        )
        kept = {(line.column, line.word) for line in item_lines}
        return replace(mapping, values={key: word for key, word in mapping.values.items() if key not in kept})

    def words_in(self, draft: ParsedTable) -> tuple[WordLine, ...]:
        """Return the new answers about words that a table has in its open lists."""
        item = draft.item
        lead = item.schema.name_of("lead") if item.ledger else None
        lines = []
        for line in self.words:
            if line.item != (item.ledger or item).name:
                continue
            column = lead or line.column
            if any(record.cells.get(column) == line.word for record in draft.records):
                lines.append(line)
        return tuple(lines)

    def word_file(self, village: Village, lines: Sequence[WordLine]) -> dict[Path, bytes]:
        """Return the village's words.csv by its path, if ``lines`` change it."""
        path = self._config.settings.content / village.folder / WORDS
        before = path.read_bytes() if lines and path.is_file() and not path.is_symlink() else None
        after = with_words(before, lines, self._config.settings.language, self._config.catalogue)
        return {} if read_words(after) == read_words(before) else {path: after}

    def usual(self, village: Village | None, item: str) -> dict[str, str]:
        """Return the saved constants that are only defaults: titles and the opening balance override them."""
        fields = self._fields(item)
        constants = self._saved_mapping(village, item).constants if village else {}
        return {
            name: word
            for name, word in constants.items()
            if fields[name].role in _ROLES_STATED_IN_TITLES and fields[name].is_required
        }

    def files_with_new(self, village: Village, items: Iterable[str]) -> tuple[dict[Path, bytes], bool]:
        """Return the village's files that change, and whether answers are lost for lack of a private root."""
        items = list(items)
        public = self.file_with_new(village, items)
        private = self.answers.file_with_new(village, items)
        path = answers_path(self._config, village.folder)
        texts = {confirmed_path(self._config.root, village.folder): public, path: private}
        files = {folder: text.encode() for folder, text in texts.items() if folder and text}
        return files, path is None and private is not None

    def file_with_new(self, village: Village, items: Iterable[str]) -> str | None:
        """Return the village's mapping file with the new mapping for ``items``, or None if unchanged.

        The file is public: what may name a person goes to the village's answers instead.
        """
        saved = self._load(village.folder)
        after = dict(saved)
        for item in items:
            applicable = ColumnMapping(
                columns=self._public_columns(village, item),
                values=self._public_values(village, item),
                constants={
                    name: word
                    for name, word in self._reusable_constants(self._new_constants(item), item).items()
                    if word in self._fields(item)[name].constraints.get("enum", ())
                    or not _may_identify_person(word)
                },
            )
            if applicable != ColumnMapping():
                after[item] = merged(saved.get(item, ColumnMapping()), applicable)
        return None if after == saved else confirmed_text(after, self._config)

    def _public_columns(self, village: Village, item: str) -> dict[str, str]:
        public = {}
        known = {*self._fields(item), *column_choices(self._latest(item))}
        for heading, name in self._new_columns(item).items():
            if name and name not in known:
                continue
            if self._latest(item).is_private and names_person(heading):
                self.answers.of(village, item).learn(_HEADINGS, " ".join(heading.split()), name)
            else:
                public[heading] = name
        return public

    def _public_values(self, village: Village, item: str) -> dict[tuple[str, str], str]:
        public = {}
        fields = self._fields(item)
        answers = self.answers.of(village, item)
        kind = self._latest(item).schema.name_of("category")
        links = [self._latest(item).schema.name_of(role) for role in ("link", "meeting")]
        summaries = {
            wording
            for topic, learnt in answers.learnt.items()
            if not topic.startswith(_SPELLINGS)
            for wording in learnt
        }
        for (name, spelling), word in self._replacing(self._new, item).values.items():
            if name not in fields or name in links or wording_of(spelling) in summaries:
                continue
            # Any wording of a ledger's category may hold a name, however short: 老张工钱.
            is_ledger_category = self._latest(item).category_rules.suggested and name == kind
            if not is_ledger_category and not _may_identify_person(spelling):
                public[name, spelling] = word
            elif not any(match.severity == "error" for match in detect(spelling)):
                answers.learn(f"{_SPELLINGS}{name}", spelling, word)
        return public

    def _saved_mapping(self, village: Village, item: str) -> ColumnMapping:
        mapping = ColumnMapping()
        for folder in (COUNTY, f"{village.township}/{TOWNSHIP}", village.folder):
            mapping = merged(mapping, self._load(folder).get(item, ColumnMapping()))
        answers_by_topic = self.answers.of(village, item).saved
        fields = self._fields(item)
        columns = {
            text: name for text, name in answers_by_topic.get(_HEADINGS, {}).items() if name in ("", *fields)
        }
        values = {
            (name, spelling): word
            for name in fields
            for spelling, word in answers_by_topic.get(f"{_SPELLINGS}{name}", {}).items()
        }
        # Earlier versions saved every constant, also days and amounts.
        reusable = ColumnMapping(
            mapping.columns, mapping.values, self._reusable_constants(mapping.constants, item)
        )
        return merged(reusable, ColumnMapping(columns, values))

    def _reusable_constants(self, constants: Mapping[str, str], item: str) -> dict[str, str]:
        fields = self._fields(item)
        latest = self._latest(item)
        return {
            name: word
            for name, word in constants.items()
            if name in fields and is_reusable_across_periods(fields[name], latest)
        }

    def _latest(self, item: str) -> DisclosureItem:
        return self._config.catalogue.versions[item][-1]

    def _fields(self, item: str) -> dict[str, Field]:
        versions = self._config.catalogue.versions[item]
        return {column.name: column for version in versions for column in version.schema.fields}

    def _load(self, folder: str) -> Mapping[str, ColumnMapping]:
        if folder not in self._loaded:
            confirmed = load_confirmed(self._config.root, folder, self._config.catalogue.versions)
            self._loaded[folder] = confirmed
        return self._loaded[folder]


def _may_identify_person(text: str) -> bool:
    return bool(detect(text)) or names_person(text)

"""Names columns and choices in a language. Every writer of a file, a report or an export asks here.

Inside the program, a column or a choice is known by the name in its schema, which is usually Chinese. The
caller only chooses the language:

- An existing file keeps the language of its headings.
- A new file, an export and a JSON key follow the county, whose language is ``config.settings.language``.
- A report for people follows its reader, and a download follows the site's main language.

The names come from ``english_names.tsv`` and never from a translation, because programs depend on them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from generator.core.language.languages import ENGLISH
from generator.core.language.narrow_marks import with_narrow_marks
from generator.core.language.translate import user_language
from generator.core.values.english_names import (
    choice_in_english,
    english_columns,
    english_name,
    english_names,
    offered_choice,
)
from generator.core.values.item import FALSE_TEXTS, STATUTORY_POSTS, TRUE_TEXTS, Field, TableSchema
from generator.core.values.per_village import per_village

_PERSON = "name"


class Names:
    """The names as the schemas write them. Every language but English uses these."""

    is_english = False

    def column(self, name: str) -> str:
        """Return the name of a column, a key or a document's list, such as "expense" for 支出."""
        return name

    def columns(self, names: Iterable[str]) -> list[str]:
        """Return the headings of one table. Names that would become equal are left unchanged."""
        return list(names)

    def choice(self, word: str) -> str:
        """Return the name of a word that the caller knows to be a choice, and not typed text."""
        return word

    def note(self, text: str) -> str:
        """Return a document's notes, which its reader may have joined with full-width punctuation."""
        return text

    def cell(self, column: str, text: str) -> str:
        """Return a cell's choice by its name, or a document's notes as ``note`` does. Other text stays."""
        return text

    def renames_cells(self, column: str) -> bool:
        """Return whether ``cell`` can change any text of a column."""
        return False

    def cells(self, columns: Sequence[str], texts: Iterable[str]) -> list[str]:
        """Return a row whose ``texts`` are in the order of ``columns``, with its choices named."""
        return list(texts)

    def record(self, cells: Mapping[str, str]) -> dict[str, str]:
        """Return a row that has its ``cells`` by column, with its columns and choices named."""
        return dict(zip(self.columns(cells), self.cells(list(cells), cells.values()), strict=True))

    def stored_cell(self, field: Field, text: str) -> str:
        """Return a cell for a record, as ``cell`` does.

        A default stays as it is, because its name would be read as a word of the village's own. So does the
        name of a ledger's owner, because "Group collective" would be read as another owner than 组级集体.
        """
        is_owner = field.names_books and field.role != "account"
        if text == field.default or is_owner or field.role == "text":
            return text
        return self.cell(field.name, text)


class _EnglishNames(Names):
    """The English names. A name that has no English form stays as its schema writes it."""

    is_english = True

    def __init__(self, schema: TableSchema | None) -> None:
        self._columns = _english_headings(schema) if schema else {}
        self._fields = {field.name: field for field in schema.fields} if schema else {}
        self._notes = schema.name_of("text") if schema and not schema.is_rule_book else None
        self._choices: dict[str, Mapping[str, str]] = {}
        if schema and (column := schema.rows.total_column):
            # The reader labels the total rows itself.
            labels = {word: offered_choice(word) for word in schema.rows.kept_totals}
            self._choices[column] = {**self._choices_of(column), **labels}

    def column(self, name: str) -> str:
        return self._columns.get(name) or english_name(name)

    def columns(self, names: Iterable[str]) -> list[str]:
        originals = list(names)
        english = english_names(originals) | self._columns
        uses = Counter(english[name] for name in set(originals))
        return [english[name] if uses[english[name]] == 1 else name for name in originals]

    def choice(self, word: str) -> str:
        return offered_choice(word)

    def note(self, text: str) -> str:
        return with_narrow_marks(text)

    def cell(self, column: str, text: str) -> str:
        if column == self._notes:
            return self.note(text)
        return self._choices_of(column).get(text, text)

    def renames_cells(self, column: str) -> bool:
        return column == self._notes or bool(self._choices_of(column))

    def _choices_of(self, column: str) -> Mapping[str, str]:
        if column not in self._choices:
            field = self._fields.get(column)
            self._choices[column] = _english_choices(field) if field else {}
        return self._choices[column]

    def cells(self, columns: Sequence[str], texts: Iterable[str]) -> list[str]:
        row = list(texts)
        named = [self.cell(column, text) for column, text in zip(columns, row, strict=False)]
        return named + row[len(named) :]


_AS_WRITTEN = Names()


def names_in(language: str, schema: TableSchema | None = None) -> Names:
    """Return the names in ``language``, which is a tag such as "en", or "" for Chinese.

    The program's own columns need no ``schema``. Without a schema, no cell is known to be a choice.
    """
    return _english_names_of(schema) if language == ENGLISH else _AS_WRITTEN


@per_village
def _english_names_of(schema: TableSchema | None) -> Names:
    return _EnglishNames(schema)


def language_of_headings(headings: Mapping[str, str]) -> str:
    """Return "en" or "" for a stored file, whose ``headings`` are given by the names of their columns."""
    others = {name: heading for name, heading in headings.items() if not heading.isascii()}
    if not others:
        return ENGLISH
    if all(name.isascii() for name in headings.keys() - others.keys()):
        return ""
    # An English file has a Chinese heading for each column that has no English name.
    return ENGLISH if all(english_name(name) == heading for name, heading in others.items()) else ""


def language_of_text(text: str) -> str:
    """Return "en" or "" for a file whose headings are unknown, going by the first letter in it."""
    first_letter = next(filter(str.isalpha, text), "")
    return ENGLISH if first_letter.isascii() else ""


def standard_choice(field: Field, cell: str) -> str:
    """Return the schema's word for a cell that names it in English, or else the cell itself.

    A column that takes any word keeps its cells as they were typed, so use this function to compare them.
    """
    if not cell or not cell.isascii() or not (field.words or field.role == "post"):
        return cell
    return choice_in_english(cell, _choices_of(field)) or cell


def _english_headings(schema: TableSchema) -> dict[str, str]:
    headings = english_columns(schema)
    person = schema.name_of("person")
    # The manual and schemas/en/ require this heading for the persons of a list.
    if person and _PERSON in schema.field_named(person).aliases and _PERSON not in headings.values():
        headings[person] = _PERSON
    return headings


def _choices_of(field: Field) -> set[str]:
    words = {word for word in (*field.constraints.get("enum", ()), *field.words) if isinstance(word, str)}
    if field.type == "boolean":
        words |= {TRUE_TEXTS[0], FALSE_TEXTS[0]}
    if field.role == "post":
        words.update(STATUTORY_POSTS)
    return words


def readers_language() -> str:
    """Return the argument of ``names_in`` for a report that a person reads."""
    language = user_language()
    return language.code if language else ""


def _english_choices(field: Field) -> dict[str, str]:
    """Return the English name of each choice of a column, except for a name that two choices would share."""
    words = _choices_of(field)
    if field.default:
        words.add(field.default)
    english = {word: offered_choice(word) for word in words}
    uses = Counter(name.lower() for name in english.values())
    return {word: name for word, name in english.items() if uses[name.lower()] == 1}

"""Names the rows of a correction as a reader knows them: "Candidate Zhou Jia (Chair)" or "Article 2".

``offices`` are the village's public phone numbers, which are not hidden as personal data.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import cached_property

from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.corrections.cell_values import heading_text, value_text
from generator.core.language import _, join_clauses, with_qualifier
from generator.read.formats.cells.article_numbers import UNNUMBERED
from generator.subjects.rules.article import articles_in_records, citations


class RowNames:
    """Names a row by its description, and by its key if the description is empty, repeated or hidden."""

    def __init__(self, table: TableChange, offices: frozenset[str]) -> None:
        self._table = table
        self._offices = offices
        self._fields = {field.name: field for field in table.schema.fields}
        self._descriptions = Counter(self._column(table.name_column))
        # A default, such as the first ballot, distinguishes nothing if every row has it.
        self._defaults = {
            column: default
            for column, default in table.schema.short.defaults.items()
            if set(self._column(column)) == {default}
        }
        # The columns that a name stands for, and that a sentence need not repeat.
        self.columns = (table.name_column, *table.difference.key)

    def of(self, row: RowAt) -> str:
        """Return the name of ``row``."""
        table = self._table
        description = table.name_of(row)
        words = []
        numbers = []
        if not description or self._descriptions[description] > 1 or row.hidden:
            for column, cell in self._key(row):
                value = value_text(cell, column, self._fields, self._offices)
                # Words explain themselves, but a number, a code or a date needs its heading.
                if any(map(str.isdigit, cell)):
                    numbers.append(f"{heading_text(column, self._offices)} {value}")
                else:
                    words.append(value)
        if description:
            words.append(redact_text(description, table.name_column, self._offices))
        # A key runs from the general to the particular, so the last word is the subject.
        subject = _qualified(words[-1], words[:-1]) if words else ""
        parts = (heading_text(table.part, self._offices), subject, *numbers)
        return " ".join(filter(None, parts)) or _("row {line}").format(line=row.line)

    def _key(self, row: RowAt) -> list[tuple[str, str]]:
        difference = self._table.difference
        return [
            (column, cell)
            for column, cell in zip(difference.key, difference.key_of(row), strict=True)
            if cell and column != self._table.name_column and cell != self._defaults.get(column)
        ]

    def _column(self, name: str) -> list[str]:
        after = self._table.after
        if name not in after.columns:
            return []
        index = after.columns.index(name)
        return [row[index] for row in after.rows()]


class ArticleNames:
    """Names an article as the page of the rules does. An unnumbered passage gets no number."""

    def __init__(self, table: TableChange, offices: frozenset[str]) -> None:
        self._table = table
        self._offices = offices
        self._removed = set(table.entered.removed)
        self._label_column = table.schema.name_of("label") or ""
        self.columns = (table.name_column, self._label_column, *table.difference.key)

    def of(self, row: RowAt) -> str:
        """Return the name of ``row``. A deleted article has the number that it had before."""
        names = self._table.difference.columns.names
        record = dict(zip(names, row.cells, strict=True))
        if any(names[index] == self._label_column for index in row.hidden):
            # Beside a label, the number is only the row's position.
            record[self._label_column] = UNNUMBERED
        (article,) = articles_in_records(self._table.schema, [record])
        title = redact_text(article.title, self._table.name_column, self._offices)
        if title and not article.label:
            return title
        (cited,) = citations([article])
        if not row.hidden and row not in self._removed:
            cited = self._citations.get(row.line, cited)
        cited = redact_text(cited.strip(), "", self._offices)
        return _qualified(cited, [title] if title not in ("", article.label) else [])

    @cached_property
    def _citations(self) -> dict[int, str]:
        """Return the citations of the later version by line. A chapter is known only from the rows above."""
        after = self._table.after
        records = (dict(zip(after.columns, row, strict=True)) for row in after.rows())
        articles = list(articles_in_records(self._table.schema, records))
        return dict(zip(after.lines, citations(articles), strict=True))


def has_public_numbers(table: TableChange) -> bool:
    """Return False for articles whose running numbers may differ from the labels that their page shows."""
    schema = table.schema
    return not (schema.is_rule_book and schema.name_of("label") in table.difference.columns.names)


def _qualified(text: str, qualifiers: Sequence[str]) -> str:
    if not qualifiers:
        return text
    return with_qualifier(text, join_clauses(qualifiers))

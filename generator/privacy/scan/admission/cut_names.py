"""Finds the names in a record's accounts, as in 内部往来-张某某 or "Deposit - John Smith".

The Chinese example means "internal accounts - Zhang So-and-so". The reader of ledgers cuts such a name off
before a page shows the account, but the file in git would still have it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.privacy.detectors.name_cells import names_in_cell
from generator.privacy.scan.admission.file_lines import FileLine
from generator.privacy.scan.admission.people_columns import PeopleColumn
from generator.privacy.scan.admission.schema_file import SchemaFile

_ACCOUNT = "科目"  # "account"
_BETWEEN_LEVELS = lazy_regex(r" - |[:/(]")


def cut_names(lines: Sequence[FileLine], schema: SchemaFile) -> Iterator[PeopleColumn]:
    """Yield each cell of accounts that names a person, as a column of its own."""
    field = schema.account_field
    if field is None:
        return
    columns: dict[str, list[tuple[int | None, str]]] = {}
    for line in lines:
        for heading, cell in line.headed_cells():
            columns.setdefault(heading, []).append((line.number, cell))
    for heading, cells in columns.items():
        if _is_column_of(field, heading, schema):
            yield from _latin_sub_accounts(heading, cells)
        texts = [text for _number, text in cells]
        # The reader is slow to import, and it cuts nothing from a standard word or from English.
        if all(text.isascii() or text in field.words for text in texts):
            continue
        shown_texts = _shown_texts(heading, texts, field, schema)
        for (number, text), shown in zip(cells, shown_texts, strict=True):
            if shown != text and (names := _names_left_out(text, shown)):
                yield PeopleColumn(heading, number, names, has_figures=True, is_list=False)


def _is_column_of(field: Field, heading: str, schema: SchemaFile) -> bool:
    named_field = schema.field_called(heading)
    return named_field is not None and named_field.name == field.name


def _latin_sub_accounts(heading: str, cells: Sequence[tuple[int | None, str]]) -> Iterator[PeopleColumn]:
    """Yield each cell in Latin letters with a sub-account that is a name. The reader would publish it."""
    for number, text in cells:
        _account, *sub_accounts = _BETWEEN_LEVELS.split(text) if text.isascii() else [text]
        names = frozenset(name for level in sub_accounts for name in names_in_cell(level.strip(" )")))
        if names:
            yield PeopleColumn(heading, number, names, has_figures=True, is_list=False)


def _shown_texts(heading: str, texts: Sequence[str], field: Field, schema: SchemaFile) -> Sequence[str]:
    """Return what may be published of a column's cells."""
    if _is_column_of(field, heading, schema):
        from generator.read.grids.account_words import public_column

        return public_column(heading, texts, field)
    # Of any other column of accounts, only standard words are published.
    return [""] * len(texts) if _ACCOUNT in heading else texts


def _names_left_out(text: str, shown: str) -> frozenset[str]:
    from generator.privacy.detectors.account_names import personal_sub_accounts
    from generator.privacy.detectors.english.facts import latin_name_spans

    names = personal_sub_accounts(text)
    names += [text[start:end] for start, end in latin_name_spans(text)]
    return frozenset(name for name in names if name not in shown)

"""Finds the names that the reader cuts from a record's accounts, as in 内部往来-张某某."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.values.item import Field
from generator.privacy.scan.admission.file_lines import FileLine
from generator.privacy.scan.admission.people_columns import PeopleColumn
from generator.privacy.scan.admission.schema_file import SchemaFile

_ACCOUNT = "科目"


def cut_names(lines: Sequence[FileLine], schema: SchemaFile) -> Iterator[PeopleColumn]:
    """Yield each cell of accounts from which a person's name would be cut, as a column of its own."""
    field = schema.account_field
    if field is None:
        return
    columns: dict[str, list[tuple[int | None, str]]] = {}
    for line in lines:
        for heading, cell in line.headed_cells():
            columns.setdefault(heading, []).append((line.number, cell))
    for heading, cells in columns.items():
        texts = [text for _number, text in cells]
        # The reader is slow to import, and it cuts nothing from a standard word or from English.
        if all(text.isascii() or text in field.words for text in texts):
            continue
        shown_texts = _shown_texts(heading, texts, field, schema)
        for (number, text), shown in zip(cells, shown_texts, strict=True):
            if shown != text and (names := _names_left_out(text, shown)):
                yield PeopleColumn(heading, number, names, has_figures=True, is_list=False)


def _shown_texts(heading: str, texts: Sequence[str], field: Field, schema: SchemaFile) -> Sequence[str]:
    """Return what may be published of a column's cells."""
    named_field = schema.field_called(heading)
    if named_field is not None and named_field.name == field.name:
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

"""Records for each paragraph and table row of a text whether and where it was used.

That outcome is the line's *disposition*. A line is *open* while it is unresolved: the clerk must keep it or
leave it out before the document can be written.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from generator.core.language import _
from generator.core.values.item import DisclosureItem
from generator.importer.dispositions.source_lines import LEFT_OUT, OPEN, TAKEN, SourceLine
from generator.importer.documents.document_fields import is_long, tidy_cell
from generator.privacy.detectors.masking import masked_text
from generator.read.formats.cells.normalise_label import normalise_label


def text_field_of(item: DisclosureItem) -> str:
    """Return the field that takes running text, "" where the document has none."""
    name = item.schema.name_of("text")
    return name if name and is_long(item.schema.field_named(name)) else ""


def with_lines(
    item: DisclosureItem, fields: Mapping[str, str], lines: Sequence[SourceLine], numbers: Collection[int]
) -> dict[str, str]:
    """Return the fields with the open lines of these ``numbers`` added to the running text."""
    name = text_field_of(item)
    added = [
        line.text for line in lines if line.number in numbers and line.disposition == OPEN and line.is_text
    ]
    if not name or not added:
        return dict(fields)
    return {**fields, name: "\n".join(filter(None, (fields.get(name), *added)))}


def update_dispositions(
    item: DisclosureItem, lines: Sequence[SourceLine], fields: Mapping[str, str], left_out: Collection[int]
) -> tuple[SourceLine, ...]:
    """Return ``lines`` with their dispositions updated to the ``fields`` that the clerk has edited.

    An OPEN line becomes TAKEN once its words appear in a field, LEFT_OUT if its number is in ``left_out``.
    """
    field_texts: dict[str, str] = {}
    for name, text in fields.items():
        key = name.partition(".")[0]
        field_texts[key] = f"{field_texts.get(key, '')}\n{normalise_label(text)}"
    return tuple(_update_disposition(item, line, field_texts, left_out) for line in lines)


def _update_disposition(
    item: DisclosureItem, line: SourceLine, field_texts: Mapping[str, str], left_out: Collection[int]
) -> SourceLine:
    if line.disposition == OPEN:
        wordings = [normalise_label(text) for text in (line.text, masked_text(line.text)) if line.is_text]
        name = next(
            (name for name, text in field_texts.items() if any(words in text for words in wordings)), ""
        )
        if name:
            return replace(line, disposition=TAKEN, fields=(*line.fields, name), why="")
        if line.number in left_out:
            return replace(line, disposition=LEFT_OUT, why=_("you chose to leave it out"))
    elif line.disposition == TAKEN and not all(
        _is_in_field(item, name, text, field_texts) for name, text in line.values
    ):
        name = text_field_of(item)
        if any(
            normalise_label(text) in field_texts.get(name, "") for text in (line.text, masked_text(line.text))
        ):
            # The line's words are still published as running text, although its values were changed.
            return replace(line, fields=(name,))
        return replace(line, disposition=LEFT_OUT, why=_("differs from the form; what you typed is used"))
    return line


def _is_in_field(item: DisclosureItem, name: str, text: str, field_texts: Mapping[str, str]) -> bool:
    columns = item.parts[name].fields if name in item.parts else (item.schema.field_named(name),)
    field_text = field_texts.get(name, "")
    return normalise_label(text) in field_text or any(
        normalise_label(tidy_cell(column, text)) in field_text for column in columns
    )

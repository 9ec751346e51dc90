"""Assigns each date of a text to the field that its sentence names."""

from __future__ import annotations

from datetime import date

from generator._internal.importer.documents.fields.document_reading import DocumentReading
from generator._internal.messages import _
from generator._internal.records.prose.days import ISSUED, named_days


def take_dates(reading: DocumentReading, signed: tuple[int, date] | None) -> None:
    """Take a date from a clause that names its field: 自 2026 年 12 月 10 日起施行."""
    columns = [column for column in reading.item.schema.fields if column.type == "date"]
    columns = [column for column in columns if column.name != ISSUED]
    main = reading.item.schema.name_of("date")
    stated: dict[str, dict[date, int]] = {}
    others: list[tuple[int, date | None]] = []
    for index, line in reading.paragraphs():
        is_dated = any(
            name == column.name
            for name, _text in reading.values_by_block.get(index, ())
            for column in columns
        )
        if line.cells or index in reading.dispositions or is_dated:
            continue
        for name, day in named_days(line.text, reading.item.schema, signed[1] if signed else None):
            if name and day:
                stated.setdefault(name, {}).setdefault(day, index)
            else:
                others.append((index, day))
    for name, found in stated.items():
        if len(found) == 1:
            ((day, index),) = found.items()
            reading.quote(index, name, day.isoformat())
    candidates = [*others, *([signed] if signed else [])]
    if main not in (None, ISSUED, *stated) and len({day for _index, day in candidates}) == 1:
        index, day = candidates[0]
        if main and day and reading.quote(index, main, day.isoformat()):
            message = _("The original does not state “{field}”; its date {day} was filled in. Please check")
            reading.notes.append(message.format(field=main, day=day.isoformat()))

"""Takes the title, number, issuer and date from a text's masthead and sign-off.

The *masthead* is the letterhead, document number (文号) and title at the top. The *sign-off* is the issuer
and date at the end.
"""

from __future__ import annotations

from datetime import date

from generator.core.language import _
from generator.importer.dispositions.source_lines import LEFT_OUT, UNDERSTOOD
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.read.documents.prose.days import ISSUED
from generator.read.documents.prose.frame import ISSUER, organisations, read_masthead, read_sign_off
from generator.read.formats.cells.normalise_label import normalise_label

_NUMBER = "文号"


def take_masthead(reading: DocumentReading) -> None:
    """Take title and number; a text that nobody signed has the issuer that its masthead names."""
    name = reading.item.schema.name_of("lead")
    unassigned = dict(reading.unassigned_lines())
    head = read_masthead(
        (index, line) for index, line in reading.paragraphs() if index in unassigned or line.cells
    )
    if name and not reading.fields.get(name) and head.title:
        reading.fields[name] = head.text
        for index, line in head.title:
            reading.note(index, name, line.text)
            reading.consumed_by[index] = [name]
        if not head.is_sure:
            reading.notes.append(
                _(
                    'It is unclear which lines are "{field}", so the opening lines were used. Please check'
                ).format(field=name)
            )
    elif name and head.title and head.title[0][0] == next(reading.paragraphs())[0]:
        reading.dispositions |= {index: (UNDERSTOOD, _("Title")) for index, _line in head.title}
    if _has_field(reading, _NUMBER):
        for index, line in head.number:
            reading.put(index, _NUMBER, line.text)
    named = [(index, normalise_label(line.text).removesuffix("文件")) for index, line in head.letterhead]
    reading.dispositions |= {index: (UNDERSTOOD, _("letterhead")) for index, _words in named}
    if "关于" in head.text:
        named.append((head.title[0][0], head.text.partition("关于")[0]))
    if not _has_field(reading, ISSUER):
        return
    for index, words in named:
        reading.quote(index, ISSUER, "、".join(organisations(words)))


def _has_field(reading: DocumentReading, name: str) -> bool:
    return any(column.name == name for column in reading.item.schema.fields)


def take_sign_off(reading: DocumentReading) -> tuple[int, date] | None:
    """Take issuer and day from the sign-off; return the block index and value of its day."""
    sign_off = read_sign_off(list(reading.paragraphs()))
    if sign_off is None:
        return None
    names = []
    for index, signers in sorted(sign_off.signers.items()):
        is_public = signers or (sign_off.day and index == sign_off.day_index)
        reading.dispositions[index] = (
            (UNDERSTOOD, _("signature")) if is_public else (LEFT_OUT, _("signatures are not published"))
        )
        if _has_field(reading, ISSUER):
            for name in signers:
                names.append(name)
                reading.note(index, ISSUER, name)
    if names:
        reading.fields[ISSUER] = "、".join(names)
    if sign_off.day and reading.item.schema.name_of("date") == ISSUED:
        reading.quote(sign_off.day_index, ISSUED, sign_off.day.isoformat())
    return (sign_off.day_index, sign_off.day) if sign_off.day else None

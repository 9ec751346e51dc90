"""Keeps a ledger's own references, such as F-001, out of the column of row numbers."""

from __future__ import annotations

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
from generator.read.formats.cells.grid import text_cell
from generator.read.grids.columns.column_plan import BlockDraft

# A row number may be written as "1." or "(1)", but has no letter and no second number.
_REFERENCE = lazy_regex(r"[^\W\d_]|\d\D+\d")
_LONGEST_NUMBER = 6


def take_references(draft: BlockDraft) -> None:
    """Read a column such as "id" as the voucher numbers, if most of its cells are not row numbers.

    If the ledger has voucher numbers already, the column is left off the site with a warning.
    """
    vocabulary = draft.vocabulary
    serial = vocabulary.serial_field
    voucher = vocabulary.schema.name_of("voucher")
    if not (vocabulary.sides and serial and voucher):
        return
    for label in draft.labels_of(serial.name):
        if label.written == serial.name or vocabulary.is_confirmed(label.upper, label.lower):
            continue
        texts = draft.cells.texts(label).values()
        if 2 * sum(_is_reference(text, serial) for text in texts) <= len(texts):
            continue
        if not draft.labels_of(voucher):
            draft.take(label, vocabulary.schema.field_named(voucher))
        elif draft.answers.is_record:
            draft.release(label)
            draft.unplaced.append(label)
        else:
            # The importer would guess that an undecided column with this heading holds the row numbers.
            draft.leave(label, _("the page has no such column"))
            draft.say_left(label)


def _is_reference(text: str, serial: Field) -> bool:
    if text.isdecimal():
        return len(text) > _LONGEST_NUMBER
    number = read_cell(text_cell(text), serial, ParseOptions())
    if isinstance(number, str) and number.isdecimal():
        return False
    return _REFERENCE.search(text) is not None

"""Refuses a committed budget or another body's ledger, which has the columns of the village's own ledger."""

from __future__ import annotations

from dataclasses import replace

from generator.core.values.finding import Place
from generator.core.values.resource import Resource
from generator.read.folders.shown_files import ShownFiles
from generator.read.tables.row_doubts import as_note


def without_other_ledger(ledger: Resource, shown: ShownFiles) -> Resource:
    """Return ``ledger`` with an error if its titles or its file's name say that it is not the village's.

    A file that is already published keeps its page, and is only left out of the village's figures.
    """
    if ledger.table.other_currency and not ledger.errors and not ledger.item.is_private:
        # Only a published file has no error for its currency.
        return replace(ledger, is_uncounted=True)
    titles = ledger.table.titles
    name = ledger.path.rpartition("/")[2].rpartition(".")[0]
    has_words = titles.texts or titles.signers or not name.isascii()
    if not has_words or ledger.item.is_document:
        return ledger
    # Imported late, because most ledgers have neither a title nor words in their name.
    from generator.read.grids.titles.other_books import other_ledger

    finding = other_ledger(ledger.item.schema, Place(ledger.path), titles.texts, [name], titles.signers)
    if finding is None:
        return ledger
    if ledger in shown and not ledger.errors:
        return replace(ledger, findings=(*ledger.findings, as_note(finding)), is_uncounted=True)
    # The file's other mistakes are not worth fixing.
    return replace(ledger, findings=(finding,))

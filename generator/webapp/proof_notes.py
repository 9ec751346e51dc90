"""What a submission tells the reviewer of each table: its proof, its sums, and what the clerk left out."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator.importer.import_results import ImportedTable
from generator.importer.recognise.rows.row_words import ANSWERS, Role
from generator.messages import _
from generator.submissions.submission_message import LEFT_OUT, OUTSTANDING, PROVED, SUMS, UNPROVED
from generator.webapp.proof_view import status_of
from generator.webapp.row_choices import answer_titles, choices_made
from generator.webapp.uploads import Upload

_LISTED_PLACES = 30


def notes_on(table: ImportedTable, upload: Upload) -> Iterator[tuple[str, str]]:
    """Yield kind and text of each note. They stay in the history, so they give places and never contents."""
    if upload.document is not None:
        if upload.left_out:
            places = _places(_("第 {number} 段").format(number=n) for n in sorted(upload.left_out))
            text = _("原文有 {count} 段，编制的人选了不收：{places}")
            yield LEFT_OUT, text.format(count=len(upload.left_out), places=places)
        return
    yield PROVED if table.is_proved else UNPROVED, status_of(table, upload)
    for sums in table.verdict.tallies:
        yield SUMS, sums.sentence()
        if sums.transfers_note():
            yield SUMS, sums.transfers_note()
        if sums.outstanding():
            yield OUTSTANDING, sums.outstanding()
    made = [choice for sheet in table.sheets for choice in choices_made(upload, *sheet)]
    for word, title in answer_titles().items():
        rows = [choice.row for choice in made if choice.title == title]
        if rows and ANSWERS[word] is not Role.ENTRY:
            places = _places(_("第 {row} 行").format(row=row) for row in rows)
            text = _("原表有 {count} 行，编制的人选了「{answer}」：{places}")
            yield LEFT_OUT, text.format(count=len(rows), answer=title, places=places)


def _places(places: Iterable[str]) -> str:
    listed = list(places)
    return _("、").join(listed[:_LISTED_PLACES]) + ("…" if len(listed) > _LISTED_PLACES else "")

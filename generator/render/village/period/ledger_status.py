"""Says what was reviewed, checked and warned of in each of a period's ledger files."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.bank_marks.bank_ledger import book_title
from generator.core.language import _, join_list
from generator.core.values.resource import Resource
from generator.render.answers.ledger_wording import flows_sentence
from generator.render.answers.passing_money import passing_remarks, passing_sums
from generator.render.answers.remarks.left_out_accounts import not_carried_remarks
from generator.render.answers.remarks.settled_warnings import settled_warnings
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    day,
    join_sentences,
)
from generator.render.village.disclosure_lines import obligation_line
from generator.render.village.period.sign_off_lines import sign_off_lines
from generator.render.village.period.table_warnings import notes_of, unchecked_of

_BOOK_MISSING = "balance-missing"


def file_line(village_data: VillageData, resource: Resource) -> ListLink:
    """Return a link to one of a period's ledgers, with its own sums and status."""
    line = ListLink(resource.title, "", None, village_data.resource_url(resource))
    if obligation := village_data.obligations.get(resource.path):
        line = obligation_line(village_data, obligation)
    sums = village_data.sums_of([resource])
    notes = (
        line.note,
        reconciled_text(village_data, resource),
        join_sentences(
            flows_sentence(sums),
            *passing_remarks(passing_sums(sums.summaries)),
            unchecked_of(resource, village_data.summaries[resource.path]),
        ),
    )
    return line._replace(note=" · ".join(filter(None, notes)))


def reconciled_text(village_data: VillageData, resource: Resource) -> str:
    """Return which deposits of a ledger agreed with the bank, and when; "" if none did."""
    mark = village_data.reconciled.get(resource.path)
    if mark is None:
        return ""
    form = (
        _("Deposits of {entities} reconciled with the bank ({day})")
        if mark.entities
        else _("Reconciled with the bank ({day})")
    )
    return form.format(entities=join_list(map(book_title, mark.entities)), day=day(mark.day))


def ledger_notes(
    village_data: VillageData, files: Sequence[Resource], printed: Sequence[str]
) -> Iterator[str]:
    """Yield the warnings of one period's ``files``; if there are several, each with the title of its file.

    A book that the period lacks is not the fault of any one file. That warning is replaced by the period's
    remark, unless the page has already ``printed`` the remark.
    """
    if any(finding.code == _BOOK_MISSING for file in files for finding in file.findings):
        remarks = not_carried_remarks(village_data, files)
        yield from (remark for remark in remarks if remark not in " ".join(printed))
    for resource in files:
        settled = settled_warnings(village_data, resource)
        for note in notes_of(resource, without=_BOOK_MISSING, settled=settled):
            yield _("{span}: {text}").format(span=resource.title, text=note) if files[1:] else note


def sign_offs(village_data: VillageData, files: Sequence[Resource]) -> tuple[str, ...]:
    """Return who prepared and reviewed ``files``: once if that is the same for all, and otherwise by file."""
    lines = [sign_off_lines(village_data, file) for file in files]
    if len(set(lines)) == 1:
        return lines[0]
    return tuple(
        _("{span}: {text}").format(span=file.title, text=" · ".join(file_lines))
        for file, file_lines in zip(files, lines, strict=True)
        if file_lines
    )

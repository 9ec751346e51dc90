"""Turns a county's corrections into the text that all report formats share."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator.compare.changes.decisions import Decision
from generator.compare.changes.rows.file_diff import effects_in
from generator.compare.changes.rows.redaction import redact_text, redacted
from generator.compare.corrections.amount_phrases import amount_text, is_amount_unknown
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.correction_phrases import (
    author_text,
    reason_text,
    record_title,
    shown_lines,
)
from generator.compare.corrections.county_corrections import (
    CountyCorrection,
    CountyCorrections,
    ReportPart,
)
from generator.compare.corrections.former_rows import listed_rows, omitted_lines, successor_lines
from generator.compare.corrections.masked_corrections import without_named_facts
from generator.compare.corrections.moved_money import (
    has_uncounted,
    is_list_rewritten,
)
from generator.compare.corrections.row_sentences import row_sentences
from generator.compare.diff.diff_phrases import column_lines, effect_text, refusal_text, renumbered_lines
from generator.compare.diff.diff_text import diff_row_lines, edited_row_lines, table_summary
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.language import _, ngettext
from generator.privacy.detectors.detect_personal_data import office_lines

# The report lists this many rows of a correction; ``cunwu diff`` lists all.
_MOST_ROWS = 30
_WordRows = Callable[[Correction], Iterator[str]]


class WordedCorrection(NamedTuple):
    """The texts that describe one correction in a report, with personal data removed."""

    village: str
    title: str
    kind: str
    money: Decimal
    # The money as text, or a label if there is no amount.
    amount: str
    is_unknown: bool
    day: str
    role: str
    reviewed: str
    reason: str
    commit: str
    published: str
    is_new: bool
    rows: tuple[str, ...]
    path: str
    author: str = ""
    # The date that the commit gives, which is not verified.
    claimed: str = ""
    # The reason, or a note that it is missing.
    why: str = ""
    # Whether the correction has not been published yet.
    is_waiting: bool = False
    # Whether figures changed that ``money`` does not include.
    has_more: bool = False
    section: ReportPart = ReportPart.AMOUNTS
    decision: Decision | None = None
    # All commits that contributed; ``commit`` is the last.
    commits: tuple[str, ...] = ()


def joined_entries(corrections: CountyCorrections) -> Iterator[WordedCorrection]:
    """Yield the corrections for display; one change of rules or layout is listed once, with a count.

    Corrections that changed an amount are never merged.
    """
    groups: dict[object, list[WordedCorrection]] = {}
    for index, (located, entry) in enumerate(
        zip(corrections.corrections, worded_entries(corrections, _sentences), strict=True)
    ):
        correction = located.correction
        is_shared = (
            correction.kind in (CorrectionKind.RULES, CorrectionKind.LOOK)
            and not located.money
            and correction.subject.name
        )
        key = (correction.subject.name, entry.day, entry.kind, entry.author, entry.reason, entry.rows)
        groups.setdefault(key if is_shared else index, []).append(entry)
    for first, *others in groups.values():
        if not others:
            yield first
            continue
        villages = list(dict.fromkeys(entry.village for entry in (first, *others)))
        reach = _("Changes like this: {count}; villages concerned: {villages}; --format csv lists each")
        rows = (*first.rows, reach.format(count=len(others) + 1, villages=len(villages)))
        yield first._replace(title=_("{title} and others").format(title=first.title), rows=rows)


def _sentences(correction: Correction) -> Iterator[str]:
    yield from row_sentences(correction, frozenset())
    for table in correction.changes.tables:
        yield from (*column_lines(table.difference.columns), *renumbered_lines(table.entered.renumbered))


def _diff_lines(correction: Correction) -> Iterator[str]:
    return (line for table in correction.changes.tables for line in diff_row_lines(table))


def worded_entries(
    corrections: CountyCorrections, word_rows: _WordRows = _diff_lines
) -> Iterator[WordedCorrection]:
    """Yield each correction masked and ready to print. By default, rows look as in ``cunwu diff``."""
    # Amounts are computed from the original cells, but all printed text comes from the masked cells.
    masked = without_named_facts([located.correction for located in corrections.corrections])
    for located, correction in zip(corrections.corrections, masked, strict=True):
        offices = office_lines([contact.phone for contact in located.village.contacts])
        role, reviewed, reason = (
            redact_text(text, "", offices)
            for text in (correction.role, correction.reviewed, correction.reason)
        )
        yield WordedCorrection(
            village=located.village.name,
            title=_title_of(located),
            kind=correction.kind_title,
            money=located.money,
            amount=amount_text(located.correction, located.money),
            is_unknown=is_money_unknown(located),
            day=correction.since.isoformat(),
            role=role,
            reviewed=reviewed,
            reason=reason,
            commit=correction.commit,
            published=located.published.isoformat() if located.published is not None else "",
            is_new=corrections.is_new(located),
            rows=tuple(_rows(correction, word_rows, has_more=has_more_money(located))),
            path=correction.path,
            author=author_text(correction),
            claimed=correction.origin.claimed.isoformat() if correction.origin.claimed is not None else "",
            why=reason_text(correction, offices),
            is_waiting=correction.is_waiting,
            has_more=has_more_money(located),
            section=located.section,
            decision=correction.decision,
            commits=tuple(commit[:7] for commit in correction.origin.authored),
        )


def is_money_unknown(located: CountyCorrection) -> bool:
    """Return whether a correction may have changed money although no amount can be computed."""
    return is_amount_unknown(located.correction, located.money)


def has_more_money(located: CountyCorrection) -> bool:
    """Return whether a correction has a computed amount and also changed figures that it does not cover."""
    return bool(located.money) and has_uncounted(located.correction)


def _title_of(located: CountyCorrection) -> str:
    """Return the title of the corrected record, with its village where that village no longer exists."""
    subject = located.correction.subject
    is_of_village = subject.village == located.village.folder or subject.item is None
    return record_title(located.correction) if is_of_village else subject.village + " " + subject.title


def _rows(correction: Correction, word_rows: _WordRows, *, has_more: bool) -> Iterator[str]:
    """Yield a sentence for each changed or withdrawn row."""
    if is_list_rewritten(correction):
        yield _(
            "Only the list's household count and totals were compared, "
            "so amounts moved between households cannot be detected"
        )
    elif has_more and correction.gone.tables:
        yield _("The former rows also have figures outside the money columns, which are not counted")
    elif has_more:
        yield _(
            "Figures outside the money columns changed too; "
            "the program cannot tell whether they are money, and they are not counted"
        )
    if correction.is_undone:
        yield _("It was shown again later, so no amount is counted")
    yield from shown_lines(correction)
    yield from meaning_lines(correction.meanings)
    # For a list of persons only the commitment (count, totals, hash) is public, so there are no rows.
    is_list = correction.subject.item is not None and correction.subject.item.is_private
    if not is_list:
        yield from _withdrawn_rows(correction)
    changes = redacted(correction.changes)
    for unread in (changes, correction.gone):
        if unread.refusal is not None:
            yield _("Not compared: {reason}").format(reason=refusal_text(unread.refusal, unread.unread))
    rows = list(word_rows(replace(correction, changes=changes)))
    balance_changes = effects_in(changes)
    yield from (
        redact_text(effect_text(change), "", frozenset()) for change in balance_changes if change.opening
    )
    yield from rows[:_MOST_ROWS]
    if len(rows) > _MOST_ROWS:
        unlisted = len(rows) - _MOST_ROWS
        yield ngettext(
            "{count} more row; use cunwu diff to see them all",
            "{count} more rows; use cunwu diff to see them all",
            unlisted,
        ).format(count=unlisted)


def _withdrawn_rows(correction: Correction) -> Iterator[str]:
    """Yield the totals of a withdrawn record, and its rows unless it is back on the site."""
    yield from successor_lines(correction)
    if correction.has_successor and correction.gone.tables:
        yield _("These are the former rows; compare them with the record that replaced this one")
    listed = redacted(listed_rows(correction.gone))
    for whole, table in zip(correction.gone.tables, listed.tables, strict=True):
        # The summary calls the rows deleted although a successor may have them with other values.
        if correction.shown is None and not correction.has_successor:
            yield from table_summary(whole, 0)
        if not correction.is_undone:
            yield from edited_row_lines(table)
    if not correction.is_undone:
        yield from omitted_lines(correction.gone, listed)

"""Lays out a merge request's comment within the host's limit: changes, new records, then findings."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from generator.check.reports.report_formats import (
    MOST_IN_MARKDOWN,
    Findings,
    markdown_findings,
    markdown_heading,
    quoted,
)
from generator.core.language import _, ngettext
from generator.core.values.table import ZERO

# However many changes there are, the findings keep this many characters.
_ROOM_FOR_FINDINGS = 15_000


@dataclass(frozen=True, slots=True)
class CommentedFile:
    """One file in the comment, as plain text. ``is_unexplained`` means that a change lacks a reason."""

    title: str
    lines: Sequence[str]
    reason: str = ""
    is_unexplained: bool = False
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class Review:
    """The files that a request changes and adds. ``unread`` counts the new records that have no entry."""

    changed: Sequence[CommentedFile] = ()
    new: Sequence[CommentedFile] = ()
    unread: int = 0
    # If the request removes text, reasons are not quoted: a reason for removing a name may repeat the name.
    removes_text: bool = False
    # Explains what could not be shown.
    note: str = ""
    has_leaks: bool = False


def request_comment(review: Review, findings: Findings, title: str, summary: str) -> str:
    """Return the comment as Markdown."""
    is_unexplained = any(entry.is_unexplained for entry in review.changed)
    lines = markdown_heading(
        findings, title, fails=review.has_leaks, warns=is_unexplained or bool(review.note)
    )
    if review.note:
        lines += [f"**{quoted(review.note)}**", ""]
    room = MOST_IN_MARKDOWN - _length(markdown_findings(findings, _ROOM_FOR_FINDINGS))
    # If the list is cut, the changes without a reason are the ones to keep.
    changed = sorted(review.changed, key=lambda entry: not entry.is_unexplained)
    sections = ((_("Changes to existing records"), changed, 0), (_("New records"), review.new, review.unread))
    for heading, entries, unread in sections:
        if entries:
            blocks = [list(_entry_lines(entry, review)) for entry in entries]
            lines += [f"### {quoted(heading)}", "", *_total_lines(entries)]
            lines += _fitting(blocks, room - _length(lines), unread)
    if review.changed or review.new:
        lines += [f"### {quoted(_('Findings'))}", ""]
    lines += [quoted(summary), ""]
    lines += markdown_findings(findings, MOST_IN_MARKDOWN - _length(lines))
    return "\n".join(lines).rstrip() + "\n"


def _total_lines(entries: Sequence[CommentedFile]) -> Iterator[str]:
    """Yield the sum of the amounts, if several entries have one."""
    amounts = [entry.amount for entry in entries if entry.amount]
    if len(amounts) > 1:
        yield quoted(_("¥{amount} involved").format(amount=f"{sum(amounts):,.2f}"))
        yield ""


def _fitting(blocks: Sequence[list[str]], room: int, omitted: int) -> Iterator[str]:
    """Yield the blocks that fit into ``room`` characters, and count the rest with those ``omitted``."""
    for block in blocks:
        if _length(block) <= room:
            room -= _length(block)
            yield from block
        else:
            omitted += 1
    if omitted:
        notice = ngettext(
            "{count} more record does not fit in this comment; run cunwu diff to see it",
            "{count} more records do not fit in this comment; run cunwu diff to see them",
            omitted,
        )
        yield f"**{quoted(notice.format(count=omitted))}**"
        yield ""


def _entry_lines(entry: CommentedFile, review: Review) -> Iterator[str]:
    yield f"#### {quoted(entry.title)}"
    yield ""
    for line in entry.lines:
        yield f"- {quoted(line)}"
    if entry.reason:
        reason = entry.reason
        if review.removes_text:
            reason = _("given, but not quoted, because this request changes or removes text")
        if entry.is_unexplained:
            reason = _("{reason}; no reason was given for another change").format(reason=reason)
        yield f"- {quoted(_('Reason: {reason}').format(reason=reason))}"
    elif entry.is_unexplained:
        yield f"- **{quoted(_('No reason given'))}**"
    yield ""


def _length(lines: Sequence[str]) -> int:
    return sum(len(line) + 1 for line in lines)

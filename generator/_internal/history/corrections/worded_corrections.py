"""Puts a county's corrections into words, for every format of the report."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from decimal import Decimal

from generator._internal.diff.compare_snapshots import redacted
from generator._internal.diff.diff_phrases import effect_text, refusal_text
from generator._internal.diff.diff_text import diff_row_lines, table_summary
from generator._internal.diff.file_diff import effects_in
from generator._internal.diff.redaction import redact_text
from generator._internal.history.corrections.correction_kinds import CorrectionKind
from generator._internal.history.corrections.correction_phrases import (
    author_text,
    no_reason_text,
    record_title,
    shown_lines,
)
from generator._internal.history.corrections.county_corrections import CountyCorrection, CountyCorrections
from generator._internal.history.corrections.moved_money import has_uncounted, may_hide_money
from generator._internal.history.corrections.record_corrections import kind_titles
from generator._internal.messages import _
from generator._internal.model.publication_log import SET_UP
from generator._internal.privacy.detectors.detect_personal_data import office_lines

# The report lists this many rows of a correction; ``cunwu diff`` lists all.
_MOST_ROWS = 30


@dataclass(frozen=True, slots=True)
class WordedCorrection:
    """One correction in words; nothing personal is repeated."""

    village: str
    title: str
    kind: str
    money: Decimal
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
    claimed: str = ""
    no_reason: str = ""
    is_waiting: bool = False
    has_more: bool = False


def joined_entries(found: CountyCorrections) -> Iterator[WordedCorrection]:
    """Yield the corrections for a reader: one change of the rules or the look is told once, with its reach.

    Those that moved money stay apart.
    """
    groups: dict[object, list[WordedCorrection]] = {}
    for place, (one, entry) in enumerate(zip(found.corrections, worded_entries(found), strict=True)):
        made = one.correction
        is_shared = (
            made.kind in (CorrectionKind.RULES, CorrectionKind.LOOK)
            and not one.money
            and (made.subject.name or made.path == SET_UP)
        )
        key = (made.subject.name, entry.day, entry.kind, entry.author, entry.reason, entry.rows)
        groups.setdefault(key if is_shared else place, []).append(entry)
    for first, *others in groups.values():
        if not others:
            yield first
            continue
        villages = list(dict.fromkeys(entry.village for entry in (first, *others)))
        reach = _("同样的改动共 {count} 处，涉及 {villages} 个村；--format csv 逐处列出")
        rows = (*first.rows, reach.format(count=len(others) + 1, villages=len(villages)))
        yield replace(first, title=_("{title} 等").format(title=first.title), rows=rows)


def worded_entries(found: CountyCorrections) -> Iterator[WordedCorrection]:
    """Yield each correction in words."""
    kinds = kind_titles()
    for one in found.corrections:
        made = one.correction
        offices = office_lines([contact.phone for contact in one.village.contacts])
        role, reviewed, reason = (
            redact_text(text, "", offices) for text in (made.role, made.reviewed, made.reason)
        )
        yield WordedCorrection(
            village=one.village.name,
            title=_title_of(one),
            kind=kinds[made.kind],
            money=one.money,
            is_unknown=is_money_unknown(one),
            day=made.since.isoformat(),
            role=role,
            reviewed=reviewed,
            reason=reason,
            commit=made.commit,
            published=one.published.isoformat() if one.published is not None else "",
            is_new=found.is_new(one),
            rows=tuple(_rows(one)),
            path=made.path,
            author=author_text(made),
            claimed=made.claimed.isoformat() if made.claimed is not None else "",
            no_reason=no_reason_text(made),
            is_waiting=made.is_waiting,
            has_more=has_more_money(one),
        )


def is_money_unknown(one: CountyCorrection) -> bool:
    """Return whether money may have moved without showing in what is compared."""
    made = one.correction
    return made.changes.refusal is not None or (not one.money and may_hide_money(made))


def has_more_money(one: CountyCorrection) -> bool:
    """Return whether figures changed beside the amount that is counted."""
    return bool(one.money) and has_uncounted(one.correction)


def _title_of(one: CountyCorrection) -> str:
    """Return the title of the corrected record, with its village where that village no longer exists."""
    subject = one.correction.subject
    is_own = subject.village == one.village.folder or subject.item is None
    return record_title(one.correction) if is_own else f"{subject.village} {subject.title}"


def _rows(one: CountyCorrection) -> Iterator[str]:
    """Yield a sentence for each changed row, or the totals of a deleted file."""
    if has_more_money(one):
        yield _("金额栏以外也有数变了，是不是钱程序说不出，没有算在里面")
    yield from shown_lines(one.correction.shown)
    for table in redacted(one.correction.gone).tables:
        yield from table_summary(table, 0)
    changes = redacted(one.correction.changes)
    for unread in (changes, redacted(one.correction.gone)):
        if unread.refusal is not None:
            yield _("没有比较：{reason}").format(reason=refusal_text(unread.refusal, unread.unread))
    rows = [line for table in changes.tables for line in diff_row_lines(table)]
    effects = effects_in(changes)
    yield from (redact_text(effect_text(effect), "", frozenset()) for effect in effects if effect.opening)
    yield from rows[:_MOST_ROWS]
    if len(rows) > _MOST_ROWS:
        yield _("还有 {count} 行，用 cunwu diff 看全").format(count=len(rows) - _MOST_ROWS)

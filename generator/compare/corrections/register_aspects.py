"""Summarises a record's rows in publications.csv for the publication log, and compares the summaries.

That file is the village's "register"; for "aspects" see ``core.values.shown_records``. The aspect
``register`` is a digest of the row for the first publication, and ``declared`` has a digest for each declared
correction.

``signed`` has digests of the same rows without the dates and place of posting, which the desk fills in later.
A digest ends in "-" while its row has no posting date. The first digest is "?" while a review may still be
added.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.core.values.display_holds import hold_aspect
from generator.core.values.resource import UNREGISTERED, Publication, RegisterKind, postings_of
from generator.core.values.shown_records import aspect_digest, aspects_text

_UNPOSTED = "-"
_UNREVIEWED = "?"


def register_aspects(lines: Sequence[Publication], *, is_required: bool = True) -> str:
    """Return the logged properties (aspects) of a record that come from its rows in publications.csv."""
    corrections = [line for line in lines if line.kind == RegisterKind.CORRECTED]
    others = [line for line in lines if line.kind != RegisterKind.CORRECTED]
    first = next(iter(postings_of(lines)), None)
    is_unreviewed = all(line.reviewed_by == UNREGISTERED for line in others) if others else not is_required
    signed = _UNREVIEWED if is_unreviewed else _without_posting(others)
    posted = ""
    until = ""
    if first is not None:
        posted = first.posted_from.isoformat() if first.posted_from else ""
        until = first.posted_to.isoformat() if first.posted_to else ""
    receipts = [line.receipts for line in others if line.receipts]
    return aspects_text(
        posted=posted,
        until=until,
        register=aspect_digest(*map(_sign_off, others), *receipts),
        declared="+".join(aspect_digest(_sign_off(line), line.note, line.receipts) for line in corrections),
        signed="+".join((signed, *(_without_posting([line]) for line in corrections))),
        hold=_decision(lines),
    )


def _decision(lines: Sequence[Publication]) -> str:
    """Return what a pipeline has decided about the newest posting that it has held."""
    for line in reversed(postings_of(lines)):
        if decision := line.hold or line.moved_to:
            return hold_aspect(line.posted_from, line.posted_to, decision)
    return ""


def nil_aspects(lines: Sequence[Publication]) -> str:
    """Return the aspects of a period that ``lines`` declare as "nothing to report" (本期无), otherwise ""."""
    nil = [_sign_off(line) + line.note for line in lines if line.kind == RegisterKind.NOTHING_TO_REPORT]
    return aspects_text(nil="yes", register=aspect_digest(*nil)) if nil else ""


def _sign_off(line: Publication) -> str:
    days = f"{line.reviewed_on} {line.posted_from} {line.posted_to}"
    return f"{line.kind}\n{line.prepared_by}\n{line.reviewed_by}\n{days}\n{line.location}"


def _without_posting(lines: Sequence[Publication]) -> str:
    cells = (
        f"{line.kind}\n{line.prepared_by}\n{line.reviewed_by}\n{line.reviewed_on}\n{line.receipts}\n"
        + (line.note if line.kind == RegisterKind.CORRECTED else "")
        for line in lines
    )
    is_unposted = bool(lines) and not any(line.posted_from for line in lines)
    return aspect_digest(*cells) + (_UNPOSTED if is_unposted else "")


def declared_in(aspects: Mapping[str, str]) -> list[str]:
    """Return the digests of the rows of publications.csv that declare a correction, in file order."""
    return [digest for digest in aspects.get("declared", "").split("+") if digest]


def is_register_changed(before: Mapping[str, str], after: Mapping[str, str]) -> bool:
    """Return whether the row of publications.csv for a record's first publication was changed.

    Filling in a review or a posting that was still missing does not count.
    """
    old, new = (aspects.get("signed", "").partition("+")[0] for aspects in (before, after))
    if old == _UNREVIEWED:
        return any(before[day] != after.get(day) for day in ("posted", "until") if day in before)
    # ``old == new + _UNPOSTED`` means that the same row has only gained its posting.
    return before.get("register") != after.get("register") and old != new + _UNPOSTED


def lost_declarations(before: Mapping[str, str], after: Mapping[str, str]) -> int:
    """Count the removed or changed rows that declared a correction.

    Filling in a row's dates and place of posting does not count as a change.
    """
    old, new = (aspects.get("signed", "").split("+")[1:] for aspects in (before, after))
    filled = {
        index for index, pair in enumerate(zip(old, new, strict=False)) if pair[0] == pair[1] + _UNPOSTED
    }
    kept = declared_in(after)
    return sum(digest not in kept and index not in filled for index, digest in enumerate(declared_in(before)))

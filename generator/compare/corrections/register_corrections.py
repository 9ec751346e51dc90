"""Matches corrections declared in publications.csv to those found in git or the log.

That file is the village's "register" of what was posted when. An ``Arrival`` names the commit and the
publication that first contained one of its lines.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from generator.check.arithmetic.cross_table import CrossTotal
from generator.compare.corrections.correction_kinds import (
    Arrival,
    Correction,
    CorrectionHistory,
    CorrectionKind,
)
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list
from generator.core.values.resource import UNREGISTERED, Package, Publication, RegisterKind
from generator.read.record_path import RecordPath, parse_record_path


class RegisterLine(NamedTuple):
    """A row of publications.csv that declares a correction of the record at ``path``."""

    path: str
    subject: RecordPath
    line: Publication

    @property
    def day(self) -> date:
        """Return the posting date or the review date of the correction, whichever is later."""
        return max(self.line.posted_from or date.min, self.line.reviewed_on or date.min)

    def correction(self) -> Correction:
        """Return a correction whose only evidence is this row of publications.csv."""
        return Correction(
            path=self.path,
            subject=self.subject,
            day=self.day,
            role=self.line.prepared_by.removeprefix(UNREGISTERED),
            reason=self.line.note,
            reviewed=self.line.reviewed_by.removeprefix(UNREGISTERED),
            kind=CorrectionKind.REGISTERED,
            since=self.day,
        )


def corrected_lines(package: Package, config: CountyConfig) -> Iterator[RegisterLine]:
    """Yield the rows of a village's publications.csv that declare a correction."""
    paths = {(resource.item.name, resource.stem): resource.path for resource in package.resources}
    contents = {resource.path: resource.committed for resource in package.resources}
    folder = f"{config.display_path(config.settings.content)}/{package.village.folder}"
    for line in package.publications:
        if line.kind == RegisterKind.CORRECTED:
            path = paths.get((line.item, line.stem), f"{folder}/{line.item}/{line.stem}.csv")
            yield RegisterLine(path, parse_record_path(path, config).holding(contents.get(path)), line)


def with_register(corrected: CorrectionHistory, lines: Iterable[RegisterLine]) -> CorrectionHistory:
    """Return the corrections with the reasons and reviewers from publications.csv added.

    A row explains the change to its record that was made in the same commit or publication. If there is no
    such change, or more than one, the row is listed as a correction of its own. A change that only adds
    receipts, moves rows between files or repeats the figures of other records is left out, unless a row
    declares it a correction.
    """
    entries = list(corrected.entries)
    lines = sorted(lines, key=lambda declared: (declared.path, declared.line.attempt))
    arrivals = [corrected.arrivals.get(declared.line.line, Arrival()) for declared in lines]
    indexes = [
        _matching_change(entries, declared.path, arrival)
        for declared, arrival in zip(lines, arrivals, strict=True)
    ]
    explained: set[int] = set()
    for index in {index for index in indexes if index is not None}:
        matched = {position: arrivals[position] for position, other in enumerate(indexes) if other == index}
        if explaining := _explaining(entries[index], matched):
            entries[index] = _with_explanation(
                entries[index], {arrivals[position].commit: lines[position].line for position in explaining}
            )
            explained.update(explaining)
    declared_changes = {indexes[position] for position in explained}
    left_out = {
        index
        for index, entry in enumerate(entries)
        if index not in declared_changes and not _is_listed(entry)
    }
    rearranged = [entries[index] for index in sorted(left_out) if entries[index].is_rearranged]
    followers = [entries[index] for index in sorted(left_out) if entries[index].chain.only_follows]
    entries = [entry for index, entry in enumerate(entries) if index not in left_out]
    for position, (declared, arrival) in enumerate(zip(lines, arrivals, strict=True)):
        if position in explained:
            continue
        correction = declared.correction()
        if (version := arrival.shown) is not None:
            # Use the date from the publication log, because anyone can write any date into publications.csv.
            correction = replace(correction, day=version.day, since=version.day, after=version)
        if (carried := _matching_change(corrected.followers, declared.path, arrival)) is not None:
            correction = correction.as_follower_of(corrected.followers[carried].chain.follows)
        entries.append(correction)
    entries.sort(key=lambda correction: correction.since, reverse=True)
    return replace(
        corrected,
        entries=tuple(entries),
        rearranged=(*corrected.rearranged, *rearranged),
        followers=(*corrected.followers, *followers),
    )


def _is_listed(correction: Correction) -> bool:
    """Return whether a change is listed even if no row declares it."""
    if not correction.chain.only_follows:
        return not (correction.adds_receipts or correction.is_rearranged)
    # Without a log, nothing else records that a posted statement changed. It is listed under its cause.
    item = correction.subject.item
    is_statement = item is not None and item.has_check(CrossTotal)
    return is_statement and correction.before is None and bool(correction.chain.follows)


def _matching_change(entries: Sequence[Correction], path: str, arrival: Arrival) -> int | None:
    """Return the index of the change to ``path`` that was committed or published with a declaring row.

    Returns None unless exactly one change matches.
    """
    line = arrival.shown.line if arrival.shown is not None and arrival.is_proved else None
    kinds = (CorrectionKind.CHANGED, CorrectionKind.MOVED, CorrectionKind.REMOVED, CorrectionKind.RESTORED)
    candidates = []
    in_same_entry = set()
    for index, entry in enumerate(entries):
        if path not in (entry.path, entry.edited_path) or entry.kind not in kinds:
            continue
        if entry.after is not None and entry.after.line == line:
            in_same_entry.add(index)
        if index in in_same_entry or arrival.commit in entry.origin.commits:
            candidates.append(index)
    # A page change that results from the file's change does not count separately.
    candidates = [index for index in candidates if entries[index].shown is None] or candidates
    # After a rollback the same commit is published a second time, so prefer a match by log entry.
    candidates = [index for index in candidates if index in in_same_entry] or candidates
    return candidates[0] if len(candidates) == 1 else None


def _explaining(correction: Correction, arrivals: Mapping[int, Arrival]) -> list[int]:
    """Return the keys of those ``arrivals`` whose rows in publications.csv explain ``correction``.

    If several commits were published together, a row explains only the commit that added the row.
    """
    if len(correction.origin.commits) < 2 and len(arrivals) == 1:
        return list(arrivals)
    in_same_commit = {
        position: arrival.commit
        for position, arrival in arrivals.items()
        if arrival.commit in correction.origin.commits
    }
    commits = set(in_same_commit.values())
    # A row can be attributed if some commit has a reason or a traced edit, or if every commit added a row.
    is_traced = bool(correction.reason or correction.edits) or commits == set(correction.origin.commits)
    return list(in_same_commit) if is_traced and len(commits) == len(in_same_commit) else []


def _with_explanation(correction: Correction, by_commit: Mapping[str, Publication]) -> Correction:
    lines = list(by_commit.values())
    notes = {commit: line.note for commit, line in by_commit.items()}
    if len(correction.origin.commits) == 1:
        notes = {edit.commit: lines[0].note for edit in correction.edits}
    edits = tuple(
        edit._replace(reason=edit.reason or notes.get(edit.commit, "")) for edit in correction.edits
    )
    reason = correction.reason
    separator = _("; ")
    for line in lines:
        if line.note and f"{separator}{line.note}{separator}" not in f"{separator}{reason}{separator}":
            reason = separator.join(filter(None, (reason, line.note)))
    reviewers = dict.fromkeys(line.reviewed_by for line in lines if line.reviewed_by != UNREGISTERED)
    is_reviewed = len(lines) >= len(correction.origin.commits) and all(reviewers)
    reviewed = correction.reviewed or (join_list(reviewers) if is_reviewed else "")
    return replace(correction, reason=reason, reviewed=reviewed, edits=edits)

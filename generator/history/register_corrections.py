"""Joins the corrections in a village's register to those that git or the log proves."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date

from generator.checks.obligations import CORRECTED
from generator.config.county_config import CountyConfig
from generator.diff.file_diff import FileChanges
from generator.history.record_corrections import REGISTERED, Correction, CorrectionHistory
from generator.messages import _
from generator.model.resource import Package, Publication
from generator.readers.record_path import RecordPath, parse_record_path


@dataclass(frozen=True, slots=True)
class RegisterLine:
    """A line of the register that declares a correction of the record at ``path``."""

    path: str
    subject: RecordPath
    line: Publication

    @property
    def day(self) -> date:
        """Return when the corrected sheet was posted, or else reviewed."""
        return self.line.posted_from or self.line.reviewed_on or date.min

    def correction(self) -> Correction:
        """Return a correction for which this line is the only evidence."""
        return Correction(
            path=self.path,
            subject=self.subject,
            day=self.day,
            role=self.line.prepared_by,
            reason=self.line.note,
            reviewed=self.line.reviewed_by,
            commit="",
            kind=REGISTERED,
            changes=FileChanges(),
            since=self.day,
        )


def corrected_lines(package: Package, config: CountyConfig) -> Iterator[RegisterLine]:
    """Yield the lines of a village's register that declare a correction."""
    paths = {(resource.item.name, resource.stem): resource.path for resource in package.resources}
    folder = f"{config.shown(config.settings.content)}/{package.village.folder}"
    for line in package.publications:
        if line.kind == CORRECTED:
            path = paths.get((line.item, line.stem), f"{folder}/{line.item}/{line.stem}.csv")
            yield RegisterLine(path, parse_record_path(path, config), line)


def with_register(corrected: CorrectionHistory, lines: Iterable[RegisterLine]) -> CorrectionHistory:
    """Return the corrections with the register's explanations added.

    A line explains the nearest change of its record that was made before its sheet came down. A line that
    explains no change is a correction of its own.
    """
    entries = list(corrected.entries)
    free = set(range(len(entries)))
    for declared in sorted(lines, key=lambda one: (one.path, one.day, one.line.attempt)):
        until = max(declared.day, declared.line.posted_to or declared.day)
        candidates = [n for n in free if entries[n].path == declared.path and _made(entries[n]) <= until]
        if not candidates:
            entries.append(declared.correction())
            continue
        nearest = min(
            candidates, key=lambda n: (bool(entries[n].shown), abs(entries[n].since - declared.day), n)
        )
        free.discard(nearest)
        entries[nearest] = _explained(entries[nearest], declared.line)
    entries.sort(key=lambda correction: correction.since, reverse=True)
    return replace(corrected, entries=tuple(entries))


def _made(correction: Correction) -> date:
    """Return the earliest day on which a correction may have been on the board: its commit may precede it."""
    earliest = correction.before.day if correction.before is not None else date.min
    return max(earliest, min(correction.since, correction.claimed or correction.since))


def _explained(correction: Correction, line: Publication) -> Correction:
    reasons = dict.fromkeys(reason for reason in (correction.reason, line.note) if reason)
    return replace(
        correction,
        reason=_("；").join(reasons),
        reviewed=correction.reviewed or line.reviewed_by,
    )

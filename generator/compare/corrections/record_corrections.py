"""Compares a village at each publication with the one before, and dates and explains what changed.

A "moment" is the number of a log entry (an int) or, before the log began, a commit's id (a str). A "step" is
one record before and after a moment; see ``file_steps``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from math import inf

from generator.compare.changes.compare_village import compare_village
from generator.compare.changes.meanings import TotalsChanged
from generator.compare.changes.record_change import Cause, ChangeKind, RecordChange, edits_digest
from generator.compare.changes.rows.file_diff import (
    FileChanges,
    is_entered,
)
from generator.compare.changes.rows.manual_changes import amount_changes
from generator.compare.changes.village_state import VillageState
from generator.compare.corrections.correction_kinds import (
    ERASED_CHANGE,
    GONE_UNREAD,
    LOST,
    NO_CORRECTIONS,
    Correction,
    CorrectionHistory,
    CorrectionKind,
    Withdrawal,
    kind_titles,
)
from generator.compare.corrections.file_steps import (
    FileStep,
    Moment,
    PublishedFile,
    steps_of,
    with_shape,
)
from generator.compare.corrections.followers import with_followers_marked
from generator.compare.corrections.lent_reasons import changed_balances, fixed_balances, lend_reason
from generator.compare.corrections.published_states import PublishedStates
from generator.compare.corrections.reference_register import ReferenceRegister
from generator.compare.corrections.stated_reasons import Read, with_commits
from generator.compare.versions.timeline import FileVersion, unmerged

__all__ = [
    "LOST",
    "NO_CORRECTIONS",
    "Correction",
    "CorrectionHistory",
    "PublishedFile",
    "corrections_of",
    "kind_titles",
]


def corrections_of(
    published: Iterable[PublishedFile],
    read: Read,
    erased: Mapping[str, str] | None = None,
    purges: Sequence[int] = (),
    states: PublishedStates | None = None,
    register: ReferenceRegister | None = None,
) -> tuple[Correction, ...]:
    """Return the corrections of one village's files, newest first, followed by those that are ``is_reread``.

    A difference between two publications is a correction, whatever date its commit claims. Before the log
    began, commits up to the posting date are ignored; if the git history starts after that date, the first
    version counts as published. Changes that are not mistakes of their own are ``only_follows``.

    ``erased`` maps the SHA-256 of each purged version to its new one. ``purges`` are the log entry numbers of
    the purges, with 0 for one that is not published yet. ``states`` supplies the rest of the village.
    ``register`` is given the changes of that village, including those that are not corrections.
    """
    moments: dict[tuple[Moment, str], list[FileStep]] = {}
    for file in published:
        for step in steps_of(with_shape(file, read), read, erased or {}, purges):
            moments.setdefault((step.moment, step.file.subject.village), []).append(step)
    for key in states.moments() if states else ():
        moments.setdefault(key, [])
    corrections: list[Correction] = []
    refiled: set[str] = set()
    in_order = sorted(moments, key=lambda key: _order(key[0], moments[key]))
    for position, (moment, village) in enumerate(in_order):
        # A file whose rows had moved to another file was not withdrawn, and returns as a new one.
        steps = [
            file_step._replace(old=None) if file_step.file.path in refiled else file_step
            for file_step in moments[moment, village]
        ]
        refiled.difference_update(step.file.path for step in steps)
        village_states = states if states and states.folder == village else None
        village_register = register if village_states else None
        changed_steps = list(
            _Moment(moment, steps, village_states, read).corrections(village_register, position)
        )
        is_commit = isinstance(moment, str)
        if is_commit and not any(is_entered(correction.changes) for _step, correction in changed_steps):
            # Before the log began, each commit is a correction of its own.
            changes = {correction.path: correction.changes for _step, correction in changed_steps}
            for step in steps:
                _lend_reason_of_commit(step, changes.get(step.file.path, FileChanges()), corrections)
        for step, correction in changed_steps:
            corrections.append(correction)
            if correction.is_rearranged and step.new is None:
                refiled.add(correction.path)
    rereads = tuple(entry for entry in corrections if entry.is_reread)
    return with_followers_marked(entry for entry in reversed(corrections) if not entry.is_reread) + rereads


def _lend_reason_of_commit(step: FileStep, changes: FileChanges, earlier: list[Correction]) -> None:
    """Explain a file's ``earlier`` corrections by a commit whose ``changes`` are only balances or totals."""
    reason = step.versions[0].reason if step.versions else ""
    if not reason or step.old is None or step.new is None:
        return
    file_indexes = [index for index, correction in enumerate(earlier) if correction.path == step.file.path]
    if not file_indexes:
        return
    balances = changed_balances(changes)
    if not balances:
        balances = fixed_balances(step.old.content, step.new.content, step.new.subject)
    lend_reason(reason, balances, earlier, file_indexes)


def _order(moment: Moment, steps: Sequence[FileStep]) -> tuple[float, date, int]:
    if isinstance(moment, str):
        return 0, steps[0].correction.since, steps[0].versions[0].commit.position
    return moment or inf, date.min, 0


class _Moment:
    """Turns what one publication or commit changed in one village into corrections."""

    def __init__(
        self, moment: Moment, steps: Sequence[FileStep], states: PublishedStates | None, read: Read
    ) -> None:
        self._moment = moment
        self._states = states
        self._read = read
        further = states.further_steps(moment, steps) if states else ()
        self._steps = {step.file.path: step for step in (*steps, *further)}

    def corrections(
        self, register: ReferenceRegister | None, position: int
    ) -> Iterator[tuple[FileStep, Correction]]:
        """Yield each step that changed something, with its correction."""
        before = VillageState({path: step.old for path, step in self._steps.items() if step.old})
        after = VillageState({path: step.new for path, step in self._steps.items() if step.new})
        if self._states is not None:
            before, after = self._states.completed(self._moment, before, after)
        result = compare_village(before, after)
        if register is not None and self._steps:
            day = max(step.correction.day for step in self._steps.values())
            register.follow(result.unmasked, self._moment, day, position)
        for index, change in enumerate(result.unmasked):
            step = self._steps[change.key]
            correction: Correction | None
            if step.correction.is_reread and Cause.FILE_NAME not in change.causes:
                correction = _reread(step, result.counted[index])
            else:
                correction = self._correction(step, change)
            if correction is not None:
                yield step, self._with_reasons(replace(correction, position=position), step, change)

    def _correction(self, step: FileStep, change: RecordChange) -> Correction | None:
        correction = replace(
            step.correction,
            is_redefined=change.is_redefined,
            meanings=change.meanings,
            withheld=change.withheld,
            file_digest=change.file_digest,
            sources=change.sources,
            is_reread=False,
        )
        item = change.subject.item
        is_private = item is not None and item.is_private
        if change.successors and step.new is None and not is_private:
            withdrawal = Withdrawal(False, change.successors, change.refiled, change.masked)
            correction = replace(correction, withdrawal=withdrawal)
        is_same_filing = change.kind is ChangeKind.FORMATTING and correction.kind == CorrectionKind.MOVED
        if change.kind is ChangeKind.REARRANGED or is_same_filing:
            return replace(correction, kind=CorrectionKind.CHANGED, is_rearranged=True)
        if change.kind is ChangeKind.REMOVED:
            is_lost = step.old is not None and step.old.content is None
            return replace(correction, gone=GONE_UNREAD if is_lost else change.rows)
        changes = FileChanges() if change.kind is ChangeKind.ADDED else change.rows
        if step.problem is not None:
            changes = replace(changes, refusal=changes.refusal or step.problem)
        if step.is_erased and not changes:
            changes = ERASED_CHANGE
        if step.old is None and change.sources:
            source = self._steps[change.sources[0]].correction
            kind = CorrectionKind.MOVED if change.kind is ChangeKind.MOVED else CorrectionKind.CHANGED
            correction = replace(correction, kind=kind, before=source.before)
        elif correction.kind == CorrectionKind.RESTORED:
            return replace(correction, changes=_after_removal(changes))
        elif change.kind is ChangeKind.ADDED and not (
            self._states and self._states.reports_books(self._moment)
        ):
            return None
        if correction.kind == CorrectionKind.CHANGED and not (changes or correction.meanings):
            return None
        is_back = correction.after is not None and correction.after.is_back
        return replace(
            correction, changes=changes, kind=CorrectionKind.PUT_BACK if is_back else correction.kind
        )

    def _with_reasons(self, correction: Correction, step: FileStep, change: RecordChange) -> Correction:
        """Return a correction with the roles, reasons and reviewers of the commits that made it."""
        if isinstance(self._moment, str):
            return of_commit(correction, step.versions[0], self._read)
        if correction.after is not None and correction.after.is_back:
            return correction
        # No cell shows these causes, so their commits cannot be traced from the rows.
        causes = list(step.renames)
        if self._states is not None:
            causes += self._states.causing_versions(self._moment, step, change)
        if any(not isinstance(meaning, TotalsChanged) for meaning in change.meanings) and change.rows:
            causes += (version for version in step.versions if version.reason)
        of_sources = [version for key in change.sources for version in self._steps[key].versions]
        if not any(version.reason for version in (*step.versions, *causes)):
            causes += (version for version in of_sources if version.reason)
        for versions in self._histories(step, change, of_sources, correction.kind):
            traced = with_commits(correction, versions, self._read, step.earlier, causes)
            if traced.edits:
                break
        return traced

    def _histories(
        self, step: FileStep, change: RecordChange, of_sources: Sequence[FileVersion], kind: CorrectionKind
    ) -> Iterator[Sequence[FileVersion]]:
        """Yield the versions in which a record's rows may have been edited, the longer history first.

        Rows may have been edited in the file that they came from, or deleted after they moved to another.
        """
        versions: Sequence[FileVersion] = step.versions
        if change.sources and (change.rows or change.meanings):
            # One commit may have a version of both files, as when it moves an entry from one to the other.
            earlier = (version for version in of_sources if version.blob and version not in step.versions)
            versions = sorted((*earlier, *versions), key=lambda version: version.commit.position)
        if (change.sources or change.successors) and change.deletes_rows and kind != CorrectionKind.REMOVED:
            known = {version.commit.id for version in step.versions}
            later: list[FileVersion] = []
            for sibling in self._steps.values():
                subject = sibling.file.subject
                if subject.name == change.subject.name and subject.period.overlaps(change.subject.period):
                    later += (version for version in sibling.versions if version.commit.id not in known)
            if later:
                yield (*versions, *later)
        yield versions


def _reread(step: FileStep, change: RecordChange) -> Correction:
    return replace(
        step.correction,
        changes=change.rows,
        is_redefined=change.is_redefined,
        meanings=change.meanings,
        withheld=change.withheld,
        logged_money=change.amount,
        # The file is unchanged, so the answers to its red flags depend on no row.
        file_digest=edits_digest(FileChanges()),
    )


def of_commit(correction: Correction, version: FileVersion, read: Read) -> Correction:
    """Return ``correction`` with the role, the reason and the reviewer of one commit."""
    stated = with_commits(correction, tuple(unmerged([version])), read)
    return replace(stated, origin=stated.origin._replace(commits=(version.commit.id,), claimed=None))


def _after_removal(changes: FileChanges) -> FileChanges:
    """Return ``changes`` without the old rows of a replaced table: its removal already reported them."""
    for table in changes.tables:
        if table.is_replaced:
            manual = replace(table.entered, removed=())
            moves = tuple(amount_changes(manual, table.difference, table.schema))
            return replace(changes, tables=(replace(table, entered=replace(manual, moves=moves)),))
    return changes

"""Finds the findings that a merge request or a push adds to those that the county had before.

A "proposal" is such a request or push, and it "brings" the findings that its base commit does not have. A
"reading" is a line that shows how a record was understood; see ``core.values.reading``.
"""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import date
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from generator.check.reports.county_check import ReadRecords, check_county
from generator.check.reports.finding_text import by_file
from generator.check.reports.frictionless_check import validate_county
from generator.check.reports.source_lines import SourceLines
from generator.check.succession import successions
from generator.core.config.county_config import load_config
from generator.core.git.checkouts import worktree
from generator.core.git.queries import commit_of
from generator.core.git.repository import Repository
from generator.core.git.run_git import git_output, git_text, run_git, try_git
from generator.core.system.relative_paths import is_below
from generator.core.system.shown_names import mask_digits
from generator.core.values.finding import Finding, HaltError, Place, SetupError, Severity
from generator.core.values.publication_log import SET_UP, SET_UP_PATHS
from generator.core.values.reading import Reading
from generator.read.folders.find_files import walk_county

_MERGE = ("-c", "user.name=cunwu", "-c", "user.email=role@desk.invalid", "merge", "--no-commit", "--ff")


class ProposedMerge(NamedTuple):
    """The commit ``head`` of the county at ``root``, merged into ``base`` in the scratch folder ``merged``.

    Unless ``is_related``, ``base`` is only the parent of ``head``, or None.
    """

    root: Path
    merged: Path
    base: str | None
    head: str
    changed: list[str]
    is_related: bool


class Brought(NamedTuple):
    """The findings that a proposal adds, and the readings that were asked for."""

    findings: list[Finding]
    readings: tuple[Reading, ...] = ()


@contextmanager
def proposal_of(root: Path, base: str, head: str) -> Iterator[ProposedMerge]:
    """Yield the result of merging ``head`` into ``base``. A base of zeros stands for a new branch."""
    new = Repository(root).tip(head or "HEAD")
    # A forced push shares no history with its base, so only its last commit is checked.
    is_related = bool(git_output(root, "merge-base", "--end-of-options", base, new))
    old = commit_of(root, base if is_related else f"{new}^") if base.strip("0") else None
    with _checkout(root, old or new) as after:
        if old and try_git(after, *_MERGE, new).returncode:
            # The code host reports the conflict. Until it is resolved, the branch is checked alone.
            run_git(after, "reset", "--hard", new)
            old = git_text(root, "merge-base", old, new)
        yield ProposedMerge(root, after, old, new, changed_paths(after, old) if old else [], is_related)


def brought_findings(
    proposal: ProposedMerge, *, day: date, workers: int, read: ReadRecords | None = None
) -> Brought:
    """Return the findings that a proposal adds to those of its base; without a base, all.

    An error that a changed file had before is a warning. Only commits are read, so no lists or receipts.
    """
    changed = proposal.changed

    def check(county: Path, read: ReadRecords | None = None) -> Brought:
        result = check_county(county, as_of=day, workers=workers, below=below, read=read)
        result.findings.add(validate_county(county, changed))
        return Brought(
            [finding for finding in result.findings if finding.code != "receipt-missing"], result.readings
        )

    if proposal.base and not changed:
        return Brought([])
    try:
        below = affected_paths(proposal.merged, changed)
        findings, readings = check(proposal.merged, read)
    except HaltError:
        raise
    except SetupError as error:
        place = Place(error.file or SET_UP, error.line, error.key or None)
        return Brought([Finding.of("setup-broken", place, problem=error.problem)])
    if findings:
        sources = SourceLines(load_config(proposal.merged))
        findings = [
            finding
            for file, file_findings in by_file(findings)
            for finding in sources.in_own_words(file, file_findings)
        ]
    if not proposal.base or not findings:
        return Brought(findings, readings)
    with _checkout(proposal.root, proposal.base) as before:
        try:
            findings = _not_among(findings, check(before).findings, proposal.merged, before, changed)
        except SetupError:
            # A change that fixes the settings did not cause the errors that the broken settings hid.
            findings = [finding for finding in findings if finding.place.file in changed]
    return Brought(findings, readings)


def changed_paths(root: Path, revisions: str) -> list[str]:
    """Return the files of the county that ``git diff`` names for ``revisions``."""
    options = ("--name-only", "--relative", "--no-renames", "-z", "--end-of-options")
    return os.fsdecode(run_git(root, "diff", *options, revisions, "--")).split("\0")[:-1]


def affected_paths(root: Path, changed: Sequence[str]) -> list[str]:
    """Return the folders and files in which the ``changed`` files can cause a finding; none means all."""
    if any(
        is_below(changed_path, SET_UP_PATHS) or changed_path.endswith(("/village.yaml", "/township.yaml"))
        for changed_path in changed
    ):
        return []
    config = load_config(root)
    villages = walk_county(config).villages
    content = config.settings.content
    folders: list[str] = []
    groups = [[village] for village in villages]
    groups += [[*closed, *heirs] for closed, heirs in successions(villages)]
    for group in groups:
        names = [config.display_path(content / village.folder) for village in group]
        if any(is_below(path, names) for path in changed):
            folders += names
    return folders + [mask_digits(path) for path in changed if not is_below(path, folders)]


@contextmanager
def _checkout(root: Path, commit: str) -> Iterator[Path]:
    prefix = git_text(root, "rev-parse", "--show-prefix")
    with TemporaryDirectory(prefix="cunwu-") as folder, worktree(root, commit, Path(folder, "county")) as top:
        yield (top / prefix).resolve()


def _not_among(
    findings: list[Finding], known: list[Finding], after: Path, before: Path, changed: Sequence[str]
) -> list[Finding]:
    """Return what is left of ``findings`` when each ``known`` finding has cancelled one.

    Two findings are the same if either their messages or the texts of their rows are equal. Messages alone
    would not do, because they quote line numbers, and lines move.
    """
    lines = cache(lambda path: dict(enumerate(path.read_bytes().splitlines(), 1)) if path.is_file() else {})

    def marks(finding: Finding, county: Path) -> set[object]:
        return {finding.message, lines(county / finding.place.file).get(finding.place.line or 0)} - {None}

    def kind_of(finding: Finding) -> tuple[object, ...]:
        return finding.place.file, finding.place.column, finding.code, finding.severity

    earlier = defaultdict(list)
    for known_finding in known:
        earlier[kind_of(known_finding)].append(marks(known_finding, before))
    brought = []
    for finding in findings:
        new_marks = marks(finding, after)
        others = earlier[kind_of(finding)]
        if same := next((other for other in others if other & new_marks), None):
            others.remove(same)
            if finding.is_error and finding.place.file in changed:
                brought.append(replace(finding, severity=Severity.WARNING))
        else:
            brought.append(finding)
    return brought

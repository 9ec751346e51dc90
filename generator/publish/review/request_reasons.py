"""Finds the reasons that the commits of a merge request give for its changes."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import date

from generator.compare.changes.record_change import Cause, RecordChange
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.stated_reasons import with_commits
from generator.compare.versions.timeline import FileVersion
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.git.git_log import list_commits
from generator.core.git.run_git import git_text
from generator.core.language import join_statements
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.publish.review.registered_reasons import RegisteredReasons


class RequestReasons:
    """Reads the commits ``base..head``."""

    def __init__(self, config: CountyConfig, base: str, head: str, reader: BlobReader) -> None:
        self._reader = reader
        prefix = git_text(config.root, "rev-parse", "--show-prefix")
        self._versions: dict[str, list[FileVersion]] = defaultdict(list)
        for commit in reversed(list_commits(config.root, head, since=base)):
            for change in commit.changes:
                version = FileVersion(change.path, change.blob, commit, None, commit.day)
                for path in filter(None, (change.path, change.former)):
                    self._versions[path.removeprefix(prefix)].append(version)

    def of(self, change: RecordChange, register: RegisteredReasons | None) -> tuple[str, bool]:
        """Return the unmasked reason for a change, and whether it leaves some of the change unexplained."""
        versions = self._versions_of(version.path for version in (change.before, change.after) if version)
        causes = list(self._causes(change, versions))
        subject = change.subject
        kind = CorrectionKind.CHANGED if change.after else CorrectionKind.REMOVED
        bare = Correction(
            path=subject.path,
            subject=subject,
            day=date.min,
            kind=kind,
            changes=change.rows,
            since=date.min,
        )
        stated = with_commits(bare, versions, self._reader.read, renames=causes)
        if stated.is_unexplained and register and (notes := register.of(subject)):
            return join_statements(dict.fromkeys(filter(None, (stated.reason, *notes)))), False
        return stated.reason, stated.is_unexplained

    def _causes(self, change: RecordChange, record_versions: list[FileVersion]) -> Iterator[FileVersion]:
        """Yield the commits with a reason that changed a record without writing one of its cells."""
        # The village's folder, two levels above the record.
        folder = change.key.rsplit("/", 2)[0]
        paths = [] if any(version.reason for version in record_versions) else list(change.sources)
        if Cause.MAPPING in change.causes:
            paths.append(f"{folder}/{MAPPING_FILE}")
        if Cause.WORDS in change.causes and change.meanings:
            paths.append(f"{folder}/{WORDS}")
        versions = (*(record_versions if change.meanings else ()), *self._versions_of(paths))
        return (version for version in versions if version.reason)

    def _versions_of(self, paths: Iterable[str]) -> list[FileVersion]:
        return list(dict.fromkeys(version for path in paths for version in self._versions.get(path, ())))

"""Rewrites a repository's history with git-filter-repo.

It runs in a separate process, since git-filter-repo works in the current folder and writes where it likes.
The values to remove arrive through a pipe, so they appear in no command line, variable or file.
"""

from __future__ import annotations

import hashlib
import json
import sys
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.relative_paths import is_below
from generator.core.system.run_program import run_program
from generator.core.values.finding import SetupError
from generator.privacy.purge.cited_ids import CitedIds
from generator.privacy.purge.value_patterns import ValuePatterns, is_text

_OPTIONS = (
    *("--force", "--partial", "--quiet", "--prune-empty", "never", "--prune-degenerate", "never"),
    # We update cited ids ourselves, in files and tags too. A commit cites older ones, so those come first.
    *("--preserve-commit-hashes", "--date-order"),
)
_STATE_FOLDER = "filter-repo"
_EDITS = "cunwu-edits.json"


@dataclass(frozen=True, slots=True)
class Rewrite:
    """What a rewrite did: ``commits`` maps the old id of every commit to its new one, which may be the same.

    ``edits`` has the old and the new SHA-256 of each edited file, by its old blob id.
    """

    commits: Mapping[str, str]
    edits: Mapping[str, tuple[str, str]]


def rewrite_refs(
    root: Path,
    patterns: ValuePatterns,
    files: tuple[str, ...],
    spared: tuple[str, ...],
    citable: Mapping[str, str | None],
) -> Rewrite:
    """Rewrite every ref of the repository at ``root``.

    The values are replaced in texts, names and messages; ``files``, or all below a folder, are dropped.
    The blobs ``spared`` stay as they are. ``citable`` maps each id that a text may cite to the commit that
    now stands for it, or to None. A citation gets the new id of that commit, or is marked as erased.
    """
    state_folder = Path(git_output(root, "rev-parse", "--absolute-git-dir") or root) / _STATE_FOLDER
    request = json.dumps(
        {
            "values": patterns.values,
            "mark": patterns.mark,
            "files": files,
            "spared": spared,
            "citable": citable,
            "edits": str(state_folder / _EDITS),
        }
    )
    # -P stops Python from importing anything from the repository.
    command = [sys.executable, "-P", "-m", "generator.privacy.purge.filter_repo"]
    try:
        # With an earlier run's files present, git-filter-repo would ask whether to continue that run.
        _remove(state_folder)
        result = run_program(command, content=request.encode(), folder=root)
        if result.returncode:
            problem = patterns.removed_from_text(result.stderr.decode("utf-8", "replace").strip())
            raise SetupError(_("git-filter-repo failed: {problem}").format(problem=problem))
        lines = (state_folder / "commit-map").read_text(encoding="ascii").split("\n")[1:]
        commits = dict(line.split() for line in lines if line)
        edits = json.loads((state_folder / _EDITS).read_bytes())
        return Rewrite(commits, {blob: (old, new) for blob, (old, new) in edits.items()})
    finally:
        _remove(state_folder)


def _remove(folder: Path) -> None:
    if folder.is_dir():
        for path in folder.iterdir():
            path.unlink()
        folder.rmdir()


class _Filter:
    """One run of git-filter-repo, with the callbacks that edit each file, name and message."""

    def __init__(
        self,
        patterns: ValuePatterns,
        files: tuple[str, ...],
        spared: frozenset[str],
        citable: Mapping[str, str | None],
    ) -> None:
        import git_filter_repo  # type: ignore[import-untyped]

        self._patterns = patterns
        self._files = files
        self._spared = spared
        self._citable = citable
        self._cited_ids = CitedIds(citable, patterns.mark)
        self._written: set[str] = set()
        self._taken_names: dict[str, str] = {}
        self._edits: dict[str, tuple[str, str]] = {}
        self._filter = git_filter_repo.RepoFilter(
            git_filter_repo.FilteringOptions.parse_args(list(_OPTIONS)),
            filename_callback=self._new_name,
            message_callback=self._new_message,
            name_callback=patterns.removed_from,
            email_callback=patterns.removed_from,
            blob_callback=self._edit_blob,
            commit_callback=self._note_commit,
        )

    def run(self) -> dict[str, tuple[str, str]]:
        """Rewrite the repository in the current folder, and return the ``edits`` of a ``Rewrite``."""
        self._filter.run()
        return self._edits

    def _note_commit(self, commit: Any, _metadata: object) -> None:
        self._written.add(commit.original_id.decode())

    def _successor(self, cited: str) -> str | None:
        """Return the new id for a cited one; None if the object is dropped, or has no new id yet."""
        commit = self._citable[cited]
        if commit is None or commit not in self._written:
            return None
        new_id: bytes = self._filter.callback_metadata()["commit_rename_func"](commit.encode())
        return new_id.decode()

    def _new_text(self, text: bytes, *, is_message: bool) -> bytes:
        without_values = self._patterns.removed_from(text)
        return self._cited_ids.replaced_in(without_values, self._successor, is_message=is_message)

    def _new_message(self, message: bytes) -> bytes:
        return self._new_text(message, is_message=True)

    def _edit_blob(self, blob: Any, _metadata: object) -> None:
        blob_id = blob.original_id.decode()
        old = blob.data
        if blob_id in self._spared or not is_text(old):
            return
        blob.data = self._new_text(old, is_message=False)
        if blob.data != old:
            self._edits[blob_id] = (hashlib.sha256(old).hexdigest(), hashlib.sha256(blob.data).hexdigest())

    def _new_name(self, name: bytes) -> bytes | None:
        """Return a file's new name, or None to drop it. Names that differ only in the value get numbers."""
        old = name.decode("utf-8", "surrogateescape")
        if is_below(old, self._files):
            return None
        plain = self._new_text(name, is_message=False).decode("utf-8", "surrogateescape")
        if plain == old:
            return name
        stem, dot, suffix = plain.rpartition(".") if "." in plain.rpartition("/")[2] else (plain, "", "")
        new = plain
        number = 1
        while self._taken_names.setdefault(new, old) != old:
            number += 1
            new = f"{stem}-{number}{dot}{suffix}"
        return new.encode("utf-8", "surrogateescape")


if __name__ == "__main__":
    arguments = json.load(sys.stdin)
    history_filter = _Filter(
        ValuePatterns(tuple(arguments["values"]), arguments["mark"]),
        tuple(arguments["files"]),
        frozenset(arguments.get("spared", ())),
        arguments.get("citable", {}),
    )
    edited = history_filter.run()
    Path(arguments["edits"]).write_text(json.dumps(edited), encoding="ascii")

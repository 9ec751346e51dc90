"""Rewrites a repository's history with git-filter-repo.

It runs in a separate process, since git-filter-repo works in the current folder and writes where it likes.
The values to remove arrive through a pipe, so they appear in no command line, variable or file.
"""

from __future__ import annotations

import json
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from generator._internal.git.purge.value_patterns import ValuePatterns, is_text
from generator._internal.git.run_git import git_output
from generator._internal.messages import _
from generator._internal.model.finding import SetupError
from generator._internal.programs.run_program import run_program
from generator._internal.system.relative_paths import is_below

_OPTIONS = (
    *("--force", "--partial", "--quiet", "--prune-empty", "never", "--prune-degenerate", "never"),
    # A submission's name ends in a commit's id, and links and the lists' repository know it by that name.
    "--preserve-commit-hashes",
)
_STATE_FOLDER = "filter-repo"


def rewrite(
    root: Path, patterns: ValuePatterns, files: tuple[str, ...], spared: tuple[str, ...] = ()
) -> dict[str, str]:
    """Rewrite every ref of the repository at ``root`` and return its commits, old id → new id.

    The values are replaced in texts, names and messages; ``files``, or all below a folder, are dropped.
    The blobs ``spared`` stay as they are.
    """
    request = json.dumps({"values": patterns.values, "files": files, "spared": spared})
    # -P: nothing of the repository itself is ever imported.
    command = [sys.executable, "-P", "-m", "generator._internal.git.purge.filter_repo"]
    state_folder = Path(git_output(root, "rev-parse", "--absolute-git-dir") or root) / _STATE_FOLDER
    try:
        # With an earlier run's files present, git-filter-repo would ask whether to continue that run.
        _remove(state_folder)
        result = run_program(command, content=request.encode(), folder=root)
        if result.returncode:
            problem = patterns.removed_from_text(result.stderr.decode("utf-8", "replace").strip())
            raise SetupError(_("git-filter-repo failed: {problem}").format(problem=problem))
        lines = (state_folder / "commit-map").read_text(encoding="ascii").split("\n")[1:]
        return dict(line.split() for line in lines if line)
    finally:
        _remove(state_folder)


def _remove(folder: Path) -> None:
    if folder.is_dir():
        for path in folder.iterdir():
            path.unlink()
        folder.rmdir()


@dataclass(slots=True)
class _FileRenamer:
    """The new name of each file; two names that differ in the value alone are kept apart."""

    patterns: ValuePatterns
    files: tuple[str, ...]
    taken: dict[str, str] = field(default_factory=dict)

    def new(self, name: bytes) -> bytes | None:
        """Return a file's new name, None when it is dropped."""
        old = name.decode("utf-8", "surrogateescape")
        if is_below(old, self.files):
            return None
        plain = self.patterns.removed_from_text(old)
        if plain == old:
            return name
        stem, dot, suffix = plain.rpartition(".") if "." in plain.rpartition("/")[2] else (plain, "", "")
        new = plain
        number = 1
        while self.taken.setdefault(new, old) != old:
            number += 1
            new = f"{stem}-{number}{dot}{suffix}"
        return new.encode("utf-8", "surrogateescape")


def _filter(patterns: ValuePatterns, files: tuple[str, ...], spared: frozenset[str]) -> None:
    import git_filter_repo  # type: ignore[import-untyped]

    def tweak(blob: Any, _metadata: object) -> None:
        if is_text(blob.data) and blob.original_id.decode() not in spared:
            blob.data = patterns.removed_from(blob.data)

    options = git_filter_repo.FilteringOptions.parse_args(list(_OPTIONS))
    names = _FileRenamer(patterns, files)
    git_filter_repo.RepoFilter(
        options,
        filename_callback=names.new,
        message_callback=patterns.removed_from,
        name_callback=patterns.removed_from,
        email_callback=patterns.removed_from,
        blob_callback=tweak,
    ).run()


if __name__ == "__main__":
    arguments = json.load(sys.stdin)
    _filter(
        ValuePatterns(tuple(arguments["values"])),
        tuple(arguments["files"]),
        frozenset(arguments.get("spared", ())),
    )

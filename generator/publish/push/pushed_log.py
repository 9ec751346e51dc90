"""Refuses a push that adds entries to a publication log which only the server may write."""

from __future__ import annotations

from pathlib import Path

from generator.core.git.repository import Repository
from generator.core.git.run_git import git_output
from generator.core.values.finding import Finding, Place
from generator.core.values.publication_log import NAME as LOG


def foreign_log_lines(repository: Repository, before: str, tip: str, prefix: str) -> list[Finding]:
    """Return a finding if ``tip`` appends log entries that the server did not write.

    The server's entries are those of the served log, the commit ``before`` and its working copy. Damage to
    the served entries is not reported, because the next publication repairs it. This is checked only on a
    server that has published, and that was installed as the only writer of its log.
    """
    names = [f"{commit}:{prefix}{LOG}" for commit in (before, tip)]
    # Both commits have the same log.
    if len(set(repository.blobs(names))) == 1:
        return []
    if git_output(repository.repo_root, "config", "--type=bool", "cunwu.ownlog") != "true":
        return []
    target, work = (
        git_output(repository.repo_root, "config", f"cunwu.{name}") for name in ("target", "work")
    )
    served = _lines_at(Path(target, "current", LOG)) if target and work else []
    if not served:
        return []
    old, new = ((content or b"").splitlines() for content in repository.read(names))
    count = len(served)
    in_work_tree = _lines_at(Path(work or "", prefix, LOG))
    # Accept the entries beyond the served ones only if the server already has the same ones.
    if any(new[count:] == known[count : len(new)] for known in (old, in_work_tree)):
        return []
    return [Finding.of("push-log", Place(prefix + LOG, count + 1))]


def _lines_at(path: Path) -> list[bytes]:
    return path.read_bytes().splitlines() if path.is_file() else []

"""Separates a site's files from other files on a pages branch, and keeps the others in each new commit."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.core.git.run_git import git_lines, git_text, run_git, try_git
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, unverified_manifest
from generator.core.values.publication_log import is_log_file

# This file stops hosts from running Jekyll over the site.
NO_JEKYLL = ".nojekyll"
# GitHub commits CNAME when a domain is set, which may be before the first publication.
_HOST_FILES = frozenset({NO_JEKYLL, "CNAME"})
# The endings of a file's compressed copies, which no manifest lists.
_COMPRESSED = (".gz", ".br")


def require_usable_branch(root: Path, branch: str, tip: str) -> None:
    """Raise SetupError if ``branch``, which is at ``tip``, has other files and has never held the site."""
    if _last_site_commit(root, tip):
        return
    if others := sorted(_entries(root, tip).keys() - _HOST_FILES):
        problem = _("The branch “{branch}” contains other files, such as {path}; use a new branch")
        raise SetupError(problem.format(branch=branch, path=others[0]))


def with_other_files(root: Path, tree: str, tip: str) -> str:
    """Return ``tree``, which holds the new site, with the files added that others committed to ``tip``."""
    deleted_files = ("diff-tree", "-r", "-z", "--name-only", "--diff-filter=D")
    missing = run_git(root, *deleted_files, tip, tree, "--", ":/")
    dropped = {_decoded(path) for path in missing.split(b"\0") if path}
    others = dropped - _own_among(root, tip, dropped)
    if not others:
        return tree
    former = _entries(root, tip)
    # Later entries replace earlier ones, so the site wins if it has a folder with the name of another's file.
    entries = [*(former[path] for path in sorted(others)), *_entries(root, tree).values()]
    with TemporaryDirectory() as scratch:
        index = {"GIT_INDEX_FILE": str(Path(scratch, "index"))}
        run_git(root, "update-index", "-z", "--index-info", content=b"\0".join([*entries, b""]), extra=index)
        return git_text(root, "write-tree", extra=index)


def _own_among(root: Path, tip: str, paths: Collection[str]) -> set[str]:
    """Return those of ``paths`` that belong to the site that was last published to the branch."""
    commit = _last_site_commit(root, tip) if paths else ""
    site = _manifest_at(root, commit, MANIFEST) if commit else None
    if site is None:
        return set()
    listed = {MANIFEST, *site.files, *site.parts}
    names = {name for path in paths for name in path.split("/")}
    for part in site.parts:
        # Every path of a village contains its slug, so the other villages' manifests need not be read.
        if part.partition("/")[0] in names and (village := _manifest_at(root, commit, part)):
            listed.update(village.files)
    site_paths = set()
    for path in paths:
        original = path.rpartition(".")[0] if path.endswith(_COMPRESSED) else path
        if path in listed or original in listed or is_log_file(original):
            site_paths.add(path)
    return site_paths


def _last_site_commit(root: Path, tip: str) -> str:
    """Return the newest commit up to ``tip`` that has a site's manifest, or ""."""
    if _manifest_at(root, tip, MANIFEST):
        return tip
    commits = git_lines(root, "rev-list", tip, "--", f":/{MANIFEST}")
    return next((commit for commit in commits if _manifest_at(root, commit, MANIFEST)), "")


def _manifest_at(root: Path, commit: str, path: str) -> Manifest | None:
    return unverified_manifest(try_git(root, "cat-file", "blob", f"{commit}:{path}").stdout)


def _entries(root: Path, tree: str) -> dict[str, bytes]:
    """Return the line of ``git ls-tree`` for each file in ``tree``, by path."""
    listing = run_git(root, "ls-tree", "-r", "-z", "--full-tree", tree)
    return {_decoded(entry.partition(b"\t")[2]): entry for entry in listing.split(b"\0") if entry}


def _decoded(path: bytes) -> str:
    return path.decode("utf-8", "surrogateescape")

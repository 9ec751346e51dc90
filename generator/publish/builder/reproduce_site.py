"""Rebuilds a published site from its commit, and finds the differences."""

from __future__ import annotations

import re
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.config.settings import Settings, load_settings
from generator.core.git.checkouts import worktree
from generator.core.git.git_log import is_shallow
from generator.core.git.queries import resolve_commit
from generator.core.git.remote.remotes import repository_root
from generator.core.git.run_git import outside_git, run_git
from generator.core.language import _
from generator.core.values.display_holds import HOLDS_NOTE
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, ManifestError, read_manifest
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.core.values.receipt import stored_name
from generator.core.values.shown_records import NAME as SHOWN
from generator.core.values.shown_records import (
    UNREACHED_NOTE,
    ShownVillage,
    has_unreached,
    read_shown,
    shown_after,
)
from generator.core.values.site import AFTER
from generator.publish.builder.build_county import AuditWithWorklist, BuildPaths, run_build
from generator.publish.private_pages import differs_by_lists, is_list_file
from generator.read.folders.stored_files import COMMITMENT_SUFFIX
from generator.read.list_versions import private_repository
from generator.read.registers.held_displays import logged_decisions, logged_lists, note_decisions

_DIGEST = re.compile("[0-9a-f]{64}")


class MismatchKind(StrEnum):
    """How a file of the rebuilt site differs from the published one."""

    MISSING = "missing"
    EXTRA = "extra"
    DIFFERENT = "different"


@dataclass(frozen=True, slots=True)
class SiteMismatch:
    """A file that is missing from the rebuilt site, exists only there, or differs."""

    path: str
    kind: MismatchKind


@dataclass(frozen=True, slots=True)
class Reproduction:
    """The differences between the ``published`` site and a rebuild for the date ``day``.

    ``by_lists`` are those of the ``mismatches`` that come from lists of persons, which expire.
    """

    published: Manifest
    day: date
    mismatches: list[SiteMismatch]
    by_lists: list[SiteMismatch]


def reproduce_site(
    root: Path, commit: str, site: Path, *, audit_step: AuditWithWorklist, workers: int
) -> Reproduction:
    """Build ``commit`` as of the day in the manifest of ``site``, and compare; raises SetupError."""
    published = _manifest_of(site)
    if "as_of" not in published.facts:
        raise SetupError(
            _("The manifest has no reference date, so the site cannot be rebuilt"), file=MANIFEST
        )
    day = date.fromisoformat(published.facts["as_of"])
    repo_root = repository_root(root)
    if repo_root is None:
        raise outside_git(root)
    _require_commit(repo_root, commit)
    with (
        tempfile.TemporaryDirectory() as temp_folder,
        worktree(repo_root, commit, Path(temp_folder) / "county") as county,
    ):
        checkout = county / root.relative_to(repo_root)
        _restore_private_files(checkout, Path(temp_folder).resolve(), site, load_settings(root))
        paths = BuildPaths(
            Path(temp_folder) / "site",
            Path(temp_folder) / "site-audit",
            Path(temp_folder) / "build" / "state",
        )
        # A code host's pipeline publishes no replacement pages for lists.
        has_closed_pages = any(path.endswith(AFTER) for path in _files_of(site))
        report = run_build(
            checkout,
            paths,
            as_of=day,
            audit_step=audit_step,
            workers=workers,
            has_closed_pages=has_closed_pages,
        )
        if report.failures:
            raise SetupError(
                _("{name} was not built, so it cannot be rebuilt").format(name=report.failures[0].name)
            )
        mismatches = list(compare_sites(_files_of(site), _files_of(paths.site)))
        lists = {item.name for item in load_config(checkout).catalogue.private_items()}
        by_lists = [
            mismatch for mismatch in mismatches if _is_caused_by_list(mismatch, lists, site, paths.site)
        ]
    return Reproduction(published, day, mismatches, by_lists)


def _require_commit(repo_root: Path, commit: str) -> None:
    """Raise SetupError if the repository lacks the commit, with a hint for shallow clones."""
    if resolve_commit(repo_root, commit) is not None:
        return
    problem = _("There is no version {commit} in this repository").format(commit=commit)
    if is_shallow(repo_root):
        problem += _(
            ": this is a shallow clone; fetch the full history with git fetch --unshallow, then try again"
        )
    raise SetupError(problem)


def _restore_private_files(checkout: Path, temp_folder: Path, site: Path, current: Settings) -> None:
    """Add to the checkout the files that are not in the public history.

    Unexpired lists come from the private content folder of the ``current`` settings, if any. Receipts come
    from ``site``, where they are named by their digest. It writes only below ``temp_folder``.
    """
    settings = load_settings(checkout)
    private, receipts = settings.private_content, settings.receipts
    shown = _logged_pages(site)
    if (checkout / HOLDS_NOTE).resolve().is_relative_to(temp_folder):
        note_decisions(checkout, dict(logged_decisions(logged_lists(shown))))
    is_unreached = has_unreached(shown)
    if is_unreached and (note := checkout / UNREACHED_NOTE).resolve().is_relative_to(temp_folder):
        note.parent.mkdir(exist_ok=True)
        note.touch()
    if private is not None and private.resolve().is_relative_to(temp_folder) and not private.exists():
        if not is_unreached and current.private_content is not None and not current.lists.is_missing:
            _borrow_private_history(current, private.resolve(), temp_folder)
            ignored = shutil.ignore_patterns(".git")
            shutil.copytree(current.private_content, private, ignore=ignored, dirs_exist_ok=True)
        else:
            private.mkdir(parents=True)
    if receipts is None or not receipts.resolve().is_relative_to(temp_folder):
        return
    for path in _files_of(site):
        name = path.rpartition("/")[2]
        digest, _dot, kind = name.partition(".")
        if "/receipts/" in path and _DIGEST.fullmatch(digest) and (site / path).is_file():
            destination = receipts / stored_name(digest, kind)
            destination.parent.mkdir(parents=True, exist_ok=True)
            destination.write_bytes((site / path).read_bytes())


def _borrow_private_history(current: Settings, copy: Path, temp_folder: Path) -> None:
    """Give the ``copy`` of the private folder its git history, which has the earlier versions of lists."""
    top = private_repository(current.content, current.private_content)
    if top is None or current.private_content is None:
        return
    clone = copy
    for _part in current.private_content.resolve().relative_to(top).parts:
        clone = clone.parent
    if clone.is_relative_to(temp_folder) and not clone.exists():
        options = ("--quiet", "--shared", "--no-checkout")
        run_git(top, "clone", *options, ".", str(clone))
        run_git(clone, "remote", "remove", "origin")
        run_git(clone, "reset", "--quiet")


def _logged_pages(site: Path) -> dict[str, dict[str, str]]:
    """Return what each village shows according to the site's publication log."""
    entries = read_log((site / LOG).read_bytes())[0] if (site / LOG).is_file() else ()
    return shown_after(entry.shown for entry in entries)


def _is_caused_by_list(mismatch: SiteMismatch, lists: set[str], site: Path, rebuilt: Path) -> bool:
    """Return whether a mismatch is caused by a list of persons, which expires after its display."""
    if is_list_file(mismatch.path, lists):
        return True
    if mismatch.kind != MismatchKind.DIFFERENT:
        return False
    if mismatch.path.endswith(f"/{SHOWN}"):
        return _public_page_summaries(site / mismatch.path) == _public_page_summaries(rebuilt / mismatch.path)
    return differs_by_lists(
        mismatch.path,
        lists,
        lambda path: (site / path).read_bytes(),
        lambda path: (rebuilt / path).read_bytes(),
    )


def _public_page_summaries(path: Path) -> dict[str, str]:
    """Read a village's fingerprints of its published records, omitting those of lists of persons."""
    village = read_shown(path.read_bytes()) or ShownVillage("")
    return {
        record: text for record, text in village.records.items() if not record.endswith(COMMITMENT_SUFFIX)
    }


def _files_of(site: Path) -> Mapping[str, str]:
    """Return the SHA-256 of every file by its path, as the manifests of ``site`` state them."""
    site_manifest = _manifest_of(site)
    files = dict(site_manifest.files)
    for sub_manifest in site_manifest.parts:
        files |= _read(site / sub_manifest, sub_manifest).files
    return files


def _manifest_of(site: Path) -> Manifest:
    return _read(site / MANIFEST, MANIFEST)


def _read(path: Path, display_path: str) -> Manifest:
    try:
        return read_manifest(path.read_bytes())
    except (OSError, ManifestError):
        raise SetupError(
            _("This is not a site manifest, or it has been modified"), file=display_path
        ) from None


def compare_sites(published: Mapping[str, str], rebuilt: Mapping[str, str]) -> Iterator[SiteMismatch]:
    """Yield where two sites differ, each given as the SHA-256 of its files by path, in order of path."""
    for path in sorted({*published, *rebuilt}):
        if path not in rebuilt:
            yield SiteMismatch(path, MismatchKind.MISSING)
        elif path not in published:
            yield SiteMismatch(path, MismatchKind.EXTRA)
        elif published[path] != rebuilt[path]:
            yield SiteMismatch(path, MismatchKind.DIFFERENT)

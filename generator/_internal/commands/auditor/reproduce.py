"""cunwu reproduce: rebuilds a published site from its commit, and lists the differences."""

from __future__ import annotations

import os
import re
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from pathlib import Path

import click

from generator._internal.audit.builder.county_audit import AUDIT_STEP
from generator._internal.builder.build_county import BuildPaths, run_build
from generator._internal.commands.common_options import root_option, workers_option
from generator._internal.commands.server.release_notice import kept_notes
from generator._internal.config.county_config import load_config
from generator._internal.config.settings import Settings, load_settings
from generator._internal.git.checkouts import worktree
from generator._internal.git.git_log import is_shallow
from generator._internal.git.queries import resolve_commit
from generator._internal.git.remote.remotes import repository_root
from generator._internal.git.run_git import outside_git
from generator._internal.messages import N_, _
from generator._internal.model.finding import SetupError
from generator._internal.model.manifest import NAME as MANIFEST
from generator._internal.model.manifest import Manifest, ManifestError, read_manifest
from generator._internal.model.receipt import stored_name
from generator._internal.model.shown_records import NAME as SHOWN
from generator._internal.model.shown_records import ShownVillage, read_shown
from generator._internal.publish.private_pages import differs_by_lists, is_list_file
from generator._internal.records.source_file import COMMITMENT_SUFFIX

_MAX_LISTED = 50
_CAUSED_BY_LIST = N_("只因名单不同：那时在公示，现在已过期或不在手上")
_DIGEST = re.compile("[0-9a-f]{64}")


class MismatchKind(StrEnum):
    """How a file of the rebuilt site differs from the published one."""

    MISSING = "missing"
    EXTRA = "extra"
    DIFFERENT = "different"


_KINDS = {
    MismatchKind.MISSING: N_("发布的网站里有，重做的没有"),
    MismatchKind.EXTRA: N_("重做的有，发布的网站里没有"),
    MismatchKind.DIFFERENT: N_("内容不同"),
}


@dataclass(frozen=True, slots=True)
class SiteMismatch:
    """A file that is missing from the rebuilt site, exists only there, or differs."""

    path: str
    kind: MismatchKind


@click.command()
@click.argument("commit")
@click.argument("site", type=click.Path(exists=True, file_okay=False, path_type=Path))
@root_option
@workers_option
def reproduce(commit: str, site: Path, root: Path, workers: int | None) -> None:
    """Build COMMIT as of the day in SITE's manifest; exit 1 if a file differs."""
    published = _manifest_of(site)
    if "as_of" not in published.facts:
        raise SetupError(_("清单里没有判断日，不能重做"), file=MANIFEST)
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
        _restore_private_files(
            checkout, Path(temp_folder).resolve(), site, load_settings(root, needs_private=False)
        )
        paths = BuildPaths(
            Path(temp_folder) / "site",
            Path(temp_folder) / "site-audit",
            Path(temp_folder) / "build" / "state",
        )
        report = run_build(
            checkout, paths, as_of=day, audit_step=AUDIT_STEP, workers=workers or os.cpu_count() or 1
        )
        if report.failures:
            raise SetupError(_("{name} 没有生成，不能重做").format(name=report.failures[0].name))
        mismatches = list(compare_sites(_files_of(site), _files_of(paths.site)))
        lists = {item.name for item in load_config(checkout).catalogue.latest() if item.is_private}
        by_lists = [
            mismatch for mismatch in mismatches if _is_caused_by_list(mismatch, lists, site, paths.site)
        ]
    for note in kept_notes(published):
        click.echo(note)
    _print_mismatches(mismatches, by_lists, commit, day)


def _require_commit(repo_root: Path, commit: str) -> None:
    """Raise SetupError if the repository lacks the commit, with a hint for shallow clones."""
    if resolve_commit(repo_root, commit) is not None:
        return
    problem = _("这个仓库里没有版本 {commit}").format(commit=commit)
    if is_shallow(repo_root):
        problem += _("：这份克隆只有最近一段历史，git fetch --unshallow 取回全部以后再试")
    raise SetupError(problem)


def _restore_private_files(checkout: Path, temp_folder: Path, site: Path, current: Settings) -> None:
    """Add to the checkout the files that are not in the public history.

    Unexpired lists come from the private content folder of the ``current`` settings, if any. Receipts come
    from ``site``, where they are named by their digest. It writes only below ``temp_folder``.
    """
    settings = load_settings(checkout, needs_private=False)
    private, receipts = settings.private_content, settings.receipts
    if private is not None and private.resolve().is_relative_to(temp_folder) and not private.exists():
        if current.private_content is not None and current.private_content.is_dir():
            shutil.copytree(current.private_content, private, ignore=shutil.ignore_patterns(".git"))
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


def _is_caused_by_list(mismatch: SiteMismatch, lists: set[str], site: Path, rebuilt: Path) -> bool:
    """Return whether a mismatch is caused by a list of persons, which expires after its display."""
    if is_list_file(mismatch.path, lists):
        return True
    if mismatch.kind == MismatchKind.DIFFERENT and mismatch.path.endswith(f"/{SHOWN}"):
        return _public_page_summaries(site / mismatch.path) == _public_page_summaries(rebuilt / mismatch.path)
    return mismatch.kind == MismatchKind.DIFFERENT and differs_by_lists(
        mismatch.path,
        lists,
        lambda path: (site / path).read_bytes(),
        lambda path: (rebuilt / path).read_bytes(),
    )


def _public_page_summaries(path: Path) -> dict[str, str]:
    """Return a village site's own summary of what it shows of each data file, except lists of persons."""
    village = read_shown(path.read_bytes()) or ShownVillage("")
    return {
        record: text for record, text in village.records.items() if not record.endswith(COMMITMENT_SUFFIX)
    }


def _print_mismatches(
    mismatches: list[SiteMismatch], by_lists: list[SiteMismatch], commit: str, day: date
) -> None:
    others = [mismatch for mismatch in mismatches if mismatch not in by_lists]
    for mismatch in others[:_MAX_LISTED]:
        click.echo(f"{mismatch.path}：{_(_KINDS[mismatch.kind])}")
    if len(others) > _MAX_LISTED:
        click.echo(_("还有 {count} 处没有列出").format(count=len(others) - _MAX_LISTED))
    if by_lists:
        for mismatch in by_lists[:_MAX_LISTED]:
            click.echo(_("{path}：{what}").format(path=mismatch.path, what=_(_CAUSED_BY_LIST)))
        click.echo(
            _("名单类的 {count} 个文件不同：名单不在公开的历史里，只能核对承诺").format(count=len(by_lists))
        )
    verdict = _("一个字节都不差") if not others else _("有 {count} 个文件不同").format(count=len(others))
    click.echo(
        _("从版本 {commit} 按 {day} 重做：{told}").format(commit=commit, day=day.isoformat(), told=verdict)
    )
    if others:
        raise SystemExit(1)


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
        raise SetupError(_("不是网站的清单，或被改动过"), file=display_path) from None


def compare_sites(published: Mapping[str, str], anew: Mapping[str, str]) -> Iterator[SiteMismatch]:
    """Yield where two sites differ, each given as the SHA-256 of its files by path, in order of path."""
    for path in sorted({*published, *anew}):
        if path not in anew:
            yield SiteMismatch(path, MismatchKind.MISSING)
        elif path not in published:
            yield SiteMismatch(path, MismatchKind.EXTRA)
        elif published[path] != anew[path]:
            yield SiteMismatch(path, MismatchKind.DIFFERENT)

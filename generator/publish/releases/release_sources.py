"""Records which data and settings a release was built from, and if the clone was shallow."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.config.engine_version import LOCK
from generator.core.config.site_address import SERVED_AT
from generator.core.git.repository_health import require_settled
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError
from generator.core.values.manifest import HISTORY, SHALLOW, Manifest
from generator.core.values.publication_log import SET_UP_PATHS, LogEntry, LogKind
from generator.publish.releases.stage_release import manifest_in
from generator.publish.storage.release_folders import RELEASES
from generator.read.folders.stored_files import lookup_keys, search_keys

_ROLLBACK_FILE = ".held"
_COMMITS_TRIED = 50


def source_at(config: CountyConfig, commit: str = "HEAD") -> str:
    """Return the git ids of the county's records and settings at ``commit``; "" for an unknown commit."""
    records = _records_at(config, commit)
    return "\n".join([records, *_config_at(config, commit)]) if records else ""


def _records_at(config: CountyConfig, commit: str) -> str:
    return git_output(config.settings.content, "rev-parse", "--verify", "--quiet", f"{commit}:./") or ""


def _config_at(config: CountyConfig, commit: str) -> list[str]:
    listing = git_output(config.root, "ls-tree", "-r", commit, *SET_UP_PATHS) or ""
    # Ignore the files that pin the program's version and record the site's address: they are not settings.
    return [line for line in listing.splitlines() if not line.endswith((f"\t{LOCK}", f"\t{SERVED_AT}"))]


def site_comparison(config: CountyConfig) -> Callable[[Path, Path], bool]:
    """Return a test of whether two releases are the same, apart from the day as of which they were built.

    Two releases are the same if their files are equal, or if one program version built both from the same
    records and settings. Each release is read once, and its settings only if the records are the same.
    """
    manifest = cache(manifest_in)
    records = cache(partial(_records_at, config))
    settings = cache(partial(_config_at, config))

    def is_same(release: Path, other: Path) -> bool:
        first = manifest(release)
        second = manifest(other)
        if (first.files, first.parts) == (second.files, second.parts):
            return True
        first_commit, second_commit = (manifest.facts.get("commit") or "-" for manifest in (first, second))
        if first.facts.get("engine") != second.facts.get("engine") or not records(first_commit):
            return False
        has_same_records = records(first_commit) == records(second_commit)
        return has_same_records and settings(first_commit) == settings(second_commit)

    return is_same


def logged_manifest(config: CountyConfig, manifest: Manifest, logged: LogEntry) -> Manifest | None:
    """Return ``manifest`` with the date and commit of the entry ``logged``; None if their files differ.

    The log stores no commit id, so recent commits are tried until one gives the logged root hash.
    """
    if logged.kind != LogKind.PUBLICATION:
        return None
    commits = git_output(config.settings.content, "rev-list", f"--max-count={_COMMITS_TRIED}", "HEAD") or ""
    for commit in commits.split():
        metadata = {**manifest.facts, "as_of": logged.as_of.isoformat(), "commit": commit}
        if (candidate := replace(manifest, facts=metadata)).root == logged.site:
            return candidate
    return None


def save_rollback_source(config: CountyConfig, target: Path) -> None:
    """Save below ``target`` the git ids of records and settings at the time of a rollback."""
    write_atomic(target / RELEASES / _ROLLBACK_FILE, source_at(config).encode())


def is_unchanged_since_rollback(config: CountyConfig, target: Path) -> bool:
    """Return whether records and settings are unchanged since the last rollback."""
    try:
        return (target / RELEASES / _ROLLBACK_FILE).read_text("utf-8") == source_at(config)
    except OSError:
        return False


def require_replaced_versions(
    config: CountyConfig,
    manifest: Manifest,
    former: Manifest,
    entries: Sequence[LogEntry],
    records: Mapping[str, str],
) -> None:
    """Raise SetupError where the site of ``manifest`` lacks corrections that were public.

    ``former`` is the served manifest, ``entries`` the log, ``records`` the digests about to be published. A
    shallow clone will do where it holds every replaced version. A site built in a shallow clone is not
    published from a complete one.
    """
    from generator.core.git.git_log import is_shallow

    content = config.settings.content
    if former.facts.get("commit") and not manifest.facts.get("commit"):
        raise SetupError(
            _(
                "The live site lists corrections and this one does not: "
                "the folder it was built in has no history (.git). "
                "Nothing was published: run cunwu build and cunwu publish in a clone of the repository"
            )
        )
    require_settled(content)
    if not is_shallow(content):
        if manifest.facts.get(HISTORY) == SHALLOW:
            raise SetupError(
                _(
                    "This site was built in a shallow clone and lacks earlier corrections. "
                    "Run cunwu build again, then publish"
                )
            )
        return
    replaced = {
        (path, digest)
        for entry in entries
        for path, digest in entry.changes.items()
        if digest is not None and records.get(path) != digest
    }
    if not replaced:
        return
    from generator.core.git.file_hashes import contents_by_path

    wanted = {key for path, _digest in replaced for key in lookup_keys(path)}
    versions = contents_by_path(content, config.display_path(content), wanted, search_keys)

    def is_committed(path: str, digest: str) -> bool:
        return any(digest in versions.get(key, ()) for key in lookup_keys(path))

    if not all(is_committed(path, digest) for path, digest in replaced):
        raise SetupError(
            _(
                "This clone has only recent history (it is shallow), "
                "and published corrections would vanish from the site. Nothing was published: "
                "fetch the whole history with git fetch --unshallow, then run cunwu build and cunwu publish"
            )
        )

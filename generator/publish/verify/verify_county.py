"""Checks that a published site, its log and the repository agree."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.settings import lists_folder, load_settings
from generator.core.config.translations import language_of_page
from generator.core.git.file_hashes import CommittedVersions
from generator.core.git.git_log import is_shallow
from generator.core.git.queries import read_head_state
from generator.core.git.run_git import has_git
from generator.core.language import _, ngettext
from generator.core.system.packed_paths import PackedPaths
from generator.core.values.finding import Finding
from generator.core.values.log_signatures import NAME as SIGNATURES
from generator.core.values.long_log_lines import read_long_line
from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import LogEntry, LogKind, read_log
from generator.privacy.purge.purge_record import ALLOWED
from generator.publish.http_client import is_web_address
from generator.publish.releases.release_notice import kept_notes
from generator.publish.storage.release_folders import walk_files
from generator.publish.verify.verify_commitments import (
    commitment_paths,
    replaced_commitments,
    verify_commitments,
)
from generator.publish.verify.verify_folder import (
    ExpiryWatcher,
    FolderVerifier,
    ListReport,
    reader_of,
    verify_cache_of,
    verify_private_lists,
)
from generator.publish.verify.verify_signatures import (
    predates_signing,
    report_purges,
    unsigned_newest,
    verify_purges,
    verify_signatures,
    verify_timestamps,
)
from generator.publish.verify.verify_site import (
    closed_afterwards,
    manifest_of_site,
    paths_of_site,
    verify_corrections,
    verify_growth,
    verify_head,
    verify_local_log,
    verify_log,
    verify_shown,
    verify_site,
    verify_versions,
    with_lag_told_once,
)
from generator.publish.verify.web_reader import WebReader
from generator.read.folders.stored_files import lookup_keys, search_keys


class VerifyOptions(NamedTuple):
    """What to check besides the log; ``site`` is a folder or an address.

    ``read_config`` returns the configuration of a county. By default it trusts no cache.
    """

    site: str | None = None
    older_log: Path | None = None
    head: str = ""
    tsa_certificate: Path | None = None
    skips_history: bool = False
    skips_lists: bool = False
    reads_all: bool = False
    # Whether the caller has just hashed the villages' files, and found no expired list among them.
    is_hashed: bool = False
    notes_head: bool = True
    read_config: Callable[[Path], CountyConfig] = load_config


class Verification(NamedTuple):
    """The mismatches found, with messages about what was checked (``notes``) and what was ``skipped``."""

    findings: list[Finding]
    notes: list[str]
    skipped: list[str]


def verify_county(root: Path, options: VerifyOptions, today: date) -> Verification:
    """Verify the log at ``root``, or a site, against the available signatures, git history and lists."""
    site, reads_all = options.site, options.reads_all
    is_county = (root / "site_config" / "county.yaml").is_file()
    withheld: set[str] = set()
    read, names, folder = _open_site(site, root, withheld)
    log = read(LOG) if site else _bytes_at(root / LOG)
    entries = read_log(log or b"", read_long_line)[0]
    findings: list[Finding] = []
    notes: list[str] = []
    skipped: list[str] = []
    unread = 0
    if site:
        notes.append(_("Site: {site}").format(site=site))
        if is_county:
            # A demonstration has a fixed date.
            today = load_settings(root).as_of or today
        folder_check = None
        if folder is not None:
            cache = verify_cache_of(root, site, reads_all)
            folder_check = FolderVerifier(folder, cache, today=today, is_hashed=options.is_hashed)
        findings += _check_files(ExpiryWatcher(read, withheld), names, folder_check, today)
        if folder_check is not None:
            unread += folder_check.unread
        findings += _check_commitments(root, read, names, entries, notes, skipped)
    manifest = manifest_of_site(read) if site else None
    manifest_metadata = manifest.facts if manifest is not None else None
    if log is None and is_county and manifest is not None and _is_unpublished_demo(root, manifest):
        skipped.append(_("The demo site has never been published, so there is no publication log to check"))
    else:
        findings += verify_log(log, manifest.root if manifest is not None else None, facts=manifest_metadata)
    if log is not None:
        notes.append(_log_note(entries, options))
    if site:
        notes += (*_rollback_notes(read, entries), *kept_notes(manifest, entries))
        findings += report_purges(root, entries, notes.append, lists_folder(root))
        findings += verify_corrections(read, entries)
        findings += verify_shown(read, entries)
    if options.older_log is not None:
        findings += verify_growth(options.older_log.read_bytes(), log or b"")
    if options.head:
        findings += verify_head(entries, options.head)
    signature_findings = list(_check_signatures(root, entries, read, notes, skipped))
    for finding in signature_findings:
        # If signatures have only just become required, "log-unsigned" would block the first signed entry.
        is_excused = not site and finding.code == "log-unsigned" and predates_signing(root)
        if not is_excused:
            findings.append(finding)
    if options.tsa_certificate is not None:
        findings += verify_timestamps(entries, read, options.tsa_certificate, notes.append)
    of_clone = list(verify_local_log(root, log)) if site and log is not None else []
    if not is_county or options.skips_history:
        findings += of_clone
    else:
        findings += with_lag_told_once([*of_clone, *_check_history(root, entries, notes, skipped)], entries)
        if options.skips_lists:
            skipped.append(
                _("This step does not check the rows of lists; cunwu verify does, unless you pass --no-lists")
            )
        else:
            lists = _check_lists(root, options, notes, skipped)
            findings += lists.findings
            unread += lists.unread
    if unread:
        skipped.append(
            ngettext(
                "Of these, {count} file is unchanged since the last check "
                "and was not read again (use --all to read everything)",
                "Of these, {count} files are unchanged since the last check "
                "and were not read again (use --all to read everything)",
                unread,
            ).format(count=unread)
        )
    return Verification(findings, notes, skipped)


def _is_unpublished_demo(root: Path, manifest: Manifest) -> bool:
    """Return whether the site was built from the demo county at ``root``, which has never published.

    A site's own claim to be a demo is not enough, because a real site could then drop its log.
    """
    settings = load_settings(root)
    if not settings.is_demo or (root / LOG).exists():
        return False
    built = manifest_of_site(reader_of(root / "site"))
    if built is not None:
        return built.root == manifest.root
    # `make` replays the demo's history in one folder, and builds its site in another.
    state = read_head_state(settings.content)
    return state is not None and state.head == manifest.facts.get("commit")


def _open_site(
    site: str | None, root: Path, withheld: set[str]
) -> tuple[Callable[[str], bytes | None], PackedPaths | None, Path | None]:
    """Return a reader for the site's files and, for a site on this machine, its paths and its folder.

    The reader adds to ``withheld`` each path for which the web server answers 410.
    """
    if site is None:
        return (lambda path: _bytes_at(root / path)), None, None
    if is_web_address(site):
        return WebReader(site, withheld), None, None
    # Resolve the symlink once. Otherwise a publication during the check would mix the files of two releases.
    folder = Path(site).resolve()
    return reader_of(folder), PackedPaths(walk_files(folder)), folder


def _bytes_at(path: Path) -> bytes | None:
    try:
        return path.read_bytes()
    except OSError:
        return None


def _check_files(
    watcher: ExpiryWatcher, names: PackedPaths | None, folder_check: FolderVerifier | None, today: date
) -> Iterator[Finding]:
    """Yield a finding for each file that differs from its manifest, and for each expired list of persons."""
    mismatches = list(verify_site(watcher, names, folder_check))
    if folder_check is not None:
        watcher.days |= folder_check.days
    yield from watcher.with_expiry_findings(mismatches, today)


def _log_note(entries: list[LogEntry], options: VerifyOptions) -> str:
    if options.notes_head:
        note = ngettext(
            "{count} log entry, checksum {head}", "{count} log entries, checksum {head}", len(entries)
        )
    else:
        note = ngettext("The log has {count} entry", "The log has {count} entries", len(entries))
    return note.format(count=len(entries), head=entries[-1].digest if entries else "-")


def _check_signatures(
    root: Path,
    entries: list[LogEntry],
    read: Callable[[str], bytes | None],
    notes: list[str],
    skipped: list[str],
) -> Iterator[Finding]:
    """Yield a finding for each invalid signature of the log, and for a missing one that is required.

    If the county lists no allowed signers, signatures are not verified, and ``skipped`` gets a message.
    """
    content = read(SIGNATURES) or b""
    if content and (root / ALLOWED).is_file():
        yield from verify_signatures(entries, content, root / ALLOWED, notes.append)
    elif content:
        skipped.append(
            _("The log has signatures, but {file} is not here, so they were not verified").format(
                file=ALLOWED
            )
        )
    if (root / "site_config" / "county.yaml").is_file() and load_settings(root).signing.requires_signatures:
        yield from unsigned_newest(entries, content, LOG)


def _check_commitments(
    root: Path,
    read: Callable[[str], bytes | None],
    names: PackedPaths | None,
    entries: list[LogEntry],
    notes: list[str],
    skipped: list[str],
) -> Iterator[Finding]:
    """Yield a finding for each expired list of persons whose page differs from its commitment."""
    paths = names if names is not None else paths_of_site(read)
    count = len(commitment_paths(paths))
    if count:
        notes.append(
            _(
                "Lists that show only their counts and totals: "
                "{count}, compared with their logged commitments"
            ).format(count=count)
        )
        replaced = replaced_commitments(read, paths, entries)
        if replaced.displayed:
            notes.append(
                ngettext(
                    "{count} of them was corrected while on display, and the corrected version was compared",
                    "{count} of them were corrected while on display, "
                    "and the corrected versions were compared",
                    len(replaced.displayed),
                ).format(count=len(replaced.displayed))
            )
        for path in replaced.never_displayed:
            skipped.append(
                _(
                    "{path} has changed since it was first published, "
                    "so the list's original count and totals were not verified; see the corrections"
                ).format(path=path)
            )
        yield from verify_commitments(read, paths, entries, language_of_page(root, read("index.html") or b""))


def _rollback_notes(read: Callable[[str], bytes | None], entries: list[LogEntry]) -> Iterator[str]:
    """Yield, after a rollback, which release is served and which of its pages were changed since."""
    if not entries or entries[-1].kind != LogKind.ROLLBACK:
        return
    restored = next((entry.number for entry in entries if entry.digest == entries[-1].record), 0)
    yield _("Log entry {number} is a rollback: it restored the site from entry {back}").format(
        number=entries[-1].number, back=restored
    )
    for page, day in closed_afterwards(read).items():
        yield _(
            "{page}: the display period ended, "
            "so the page was replaced on {day} with its expired version and differs from the original"
        ).format(page=page, day=day)


def _check_lists(root: Path, options: VerifyOptions, notes: list[str], skipped: list[str]) -> ListReport:
    """Compare the lists in the private content folder with their list commitments."""
    settings = load_settings(root)
    if settings.lists.is_missing:
        skipped.append(_("The private repository is not available, so lists of people were not checked"))
    if settings.lists.is_missing or settings.private_content is None:
        return ListReport(0, 0, ())
    report = verify_private_lists(options.read_config(root), verify_cache_of(root, "", options.reads_all))
    if report.count:
        notes.append(
            ngettext(
                "{count} list verified row by row against its commitment",
                "{count} lists verified row by row against their commitments",
                report.count,
            ).format(count=report.count)
        )
    return report


def _check_history(
    root: Path, entries: list[LogEntry], notes: list[str], skipped: list[str]
) -> Iterator[Finding]:
    settings = load_settings(root)
    if not has_git():
        skipped.append(_("git is not installed, so earlier versions were not checked"))
        return
    if is_shallow(settings.content):
        skipped.append(
            _(
                "This repository does not have its full history, "
                "so earlier versions were not verified (get it with git fetch --unshallow)"
            )
        )
        return
    logged = (key for entry in entries for path in entry.changes for key in lookup_keys(path))
    versions = CommittedVersions(root, settings.content, logged, search_keys)
    if not versions:
        skipped.append(_("There is no version history here, so earlier versions were not verified"))
        return

    def is_committed(path: str, digest: str) -> bool:
        return any(versions.holds(key, digest) for key in lookup_keys(path))

    purged: dict[str, frozenset[str] | None] = {}
    yield from verify_purges(root, entries, purged)
    verified = sum(
        is_committed(path, digest) for entry in entries for path, digest in entry.changes.items() if digest
    )
    notes.append(
        ngettext(
            "Repository history: verified {count} version registered in the log",
            "Repository history: verified {count} versions registered in the log",
            verified,
        ).format(count=verified)
    )
    yield from verify_versions(entries, is_committed, purged)

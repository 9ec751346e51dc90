"""Finds where a published site, its log and the repository disagree.

A "part" (``SitePart``) is the files of one manifest: a village's, or the site's top one. A manifest's "root"
is the hash over its entries, and its ``facts`` are metadata. A "record" here is one data file, or the file
that documents a purge (a rewrite of git history).
"""

from __future__ import annotations

import hashlib
import json
import math
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import islice
from pathlib import Path
from typing import cast

from generator.compare.versions.public_versions import is_record
from generator.compare.versions.purged_paths import PurgedPaths
from generator.core.values.finding import Finding, Place
from generator.core.values.long_log_lines import read_long_line
from generator.core.values.manifest import HELD, Manifest, sound_manifest
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import (
    LogEntry,
    LogKind,
    is_append_only,
    read_log,
    record_changes,
    turned_back,
)
from generator.core.values.shown_records import REPLACED_VERSIONS, read_shown, shown_after
from generator.publish.releases.shown_changes import shown_path
from generator.publish.storage.precompress import decompresses_to
from generator.publish.verify.site_parts import SitePart, SiteParts

Read = Callable[[str], bytes | None]
# Threads that read a site, and files per batch: pages are small, and a web server answers
# requests in parallel.
_THREADS = 8
_BATCH = 128
# The number of villages whose manifests are in memory at a time.
_VILLAGES_PER_BATCH = 100
# Older sites have no replaced.json. Their corrections are recognised by the commit ids on this page.
_PAGE = "corrections/index.html"
_COMMIT = re.compile(rb"<code>[0-9a-f]{7,40}</code>")


# A function that yields the findings for the files of each given manifest, in order.
VerifyParts = Callable[[Sequence[SitePart]], Iterator[Sequence[Finding]]]


def verify_site(
    read: Read, names: Iterable[str] | None = None, verify_parts: VerifyParts | None = None
) -> Iterator[Finding]:
    """Yield a finding for each file of a site that does not match its manifest.

    ``read`` returns a file's bytes, or None if it is missing. ``names`` are all files of the site, if they
    can be listed. Every file is read, unless a custom ``verify_parts`` is given.
    """
    site_manifest = sound_manifest(read(MANIFEST))
    if site_manifest is None:
        yield Finding.of("site-no-manifest", Place(MANIFEST))
        return
    parts = SiteParts(read, site_manifest, names or ())
    waiting = iter(parts)
    top_findings: list[Finding] = []
    village_findings: list[Finding] = []
    while batch := list(islice(waiting, _VILLAGES_PER_BATCH)):
        if verify_parts is None:
            batch = [chunk for part in batch for chunk in _batches(part)]
        verify = verify_parts or partial(_verify_in_threads, read)
        for part, findings in zip(batch, verify(batch), strict=True):
            if part.name == MANIFEST:
                top_findings.extend(findings)
            else:
                village_findings.extend(findings)
    yield from (Finding.of("site-file-changed", Place(part)) for part in parts.changed)
    yield from (*top_findings, *village_findings)
    yield from (Finding.of("site-file-extra", Place(path)) for path in parts.extra)


def verify_part(read: Read, part: SitePart) -> list[Finding]:
    """Return a finding for each file of one manifest that is missing or has the wrong hash."""
    findings = []
    lengths = {}
    for path, expected in sorted(part.files.items()):
        content = read(path)
        lengths[path] = len(content or b"")
        if content is None:
            findings.append(Finding.of("site-file-missing", Place(path)))
        elif hashlib.sha256(content).hexdigest() != expected:
            findings.append(Finding.of("site-file-changed", Place(path)))
    # Check the compressed copies too, because the web server sends them in place of the originals.
    for path, original in part.copies:
        if original in part.files:
            digest, length = part.files[original], lengths[original]
        else:
            content = read(original) or b""
            digest = hashlib.sha256(content).hexdigest()
            length = len(content)
        if not decompresses_to(read(path) or b"", path, digest, length):
            findings.append(Finding.of("site-file-changed", Place(path)))
    return findings


def _verify_in_threads(read: Read, parts: Sequence[SitePart]) -> Iterator[Sequence[Finding]]:
    """Verify all parts from a few threads: a web server answers requests in parallel."""
    with ThreadPoolExecutor(_THREADS) as pool:
        yield from pool.map(partial(verify_part, read), parts)


def _batches(part: SitePart) -> Iterator[SitePart]:
    """Split the files that one manifest lists into batches of at most ``_BATCH`` files.

    A compressed copy goes in the batch of its original, or in the first batch if the original is not listed.
    """
    paths = sorted(part.files)
    for start in range(0, max(1, len(paths)), _BATCH):
        files = {path: part.files[path] for path in paths[start : start + _BATCH]}
        unlisted = set() if start else {original for _path, original in part.copies} - set(part.files)
        copies = tuple(copy for copy in part.copies if copy[1] in files or copy[1] in unlisted)
        yield SitePart(part.name, files, copies)


def paths_of_site(read: Read) -> list[str]:
    """Return the files that the site's manifests name, in order."""
    site_manifest = sound_manifest(read(MANIFEST))
    if site_manifest is None:
        return []
    parts = (sound_manifest(read(part)) for part in site_manifest.parts)
    return sorted(
        {*site_manifest.files, *(path for part in parts if part is not None for path in part.files)}
    )


def closed_afterwards(read: Read) -> dict[str, str]:
    """Return the pages of lists that were replaced after the build because they expired, with ISO dates."""
    site_manifest = sound_manifest(read(MANIFEST))
    if site_manifest is None:
        return {}
    parts = (sound_manifest(read(part)) for part in sorted(site_manifest.parts))
    return {page: day for part in parts if part is not None for page, day in part.facts.items()}


def manifest_of_site(read: Read) -> Manifest | None:
    """Return the site's top manifest; None if it is missing or invalid."""
    return sound_manifest(read(MANIFEST))


def verify_log(
    content: bytes | None, site: str | None, facts: Mapping[str, str] | None = None
) -> Iterator[Finding]:
    """Yield the faults of a log, and a finding if its last entry does not have the root hash ``site``.

    ``facts`` is the metadata of that site's manifest. Its date and program version must match the entry.
    """
    if content is None:
        yield Finding.of("log-missing", Place(LOG))
        return
    entries, faults = read_log(content, read_long_line)
    for line in faults:
        yield Finding.of("log-chain", Place(LOG, line))
    earlier = turned_back(entries)
    if earlier:
        yield Finding.of("log-time", Place(LOG, earlier[0]), count=len(earlier))
    if site is not None and (not entries or entries[-1].site != site):
        yield Finding.of("site-not-logged", Place(LOG, len(entries) or None))
    elif entries and facts:
        logged = {"as_of": entries[-1].as_of.isoformat(), "engine": entries[-1].engine}
        for name, value in logged.items():
            if facts.get(name, value) != value:
                yield Finding.of("site-not-logged", Place(LOG, entries[-1].number, name))


def verify_growth(older: bytes, newer: bytes) -> Iterator[Finding]:
    """Yield a finding at the first differing line if the log ``newer`` does not extend the copy ``older``."""
    if is_append_only(older, newer):
        return
    pairs = zip(older.split(b"\n"), newer.split(b"\n"), strict=False)
    differing = (number for number, (old, new) in enumerate(pairs, start=1) if old != new)
    line = next(differing, newer.count(b"\n") + 1)
    yield Finding.of("log-not-grown", Place(LOG, line))


def verify_clone(local: bytes, published: bytes) -> Iterator[Finding]:
    """Yield a finding if a repository's ``local`` log conflicts with the ``published`` log or is behind it.

    One log must extend the other. A repository that only lacks the newest entries gets a warning.

    A repository that is ahead of the published log gets no finding.
    """
    if local != published and is_append_only(local, published):
        missing = published.count(b"\n") - local.count(b"\n")
        yield Finding.of("log-behind", Place(LOG), count=missing)
    else:
        yield from verify_growth(published, local)


def verify_local_log(root: Path, published: bytes) -> Iterator[Finding]:
    """Compare the repository's log with the ``published`` one, by hash first since they are usually equal."""
    try:
        with (root / LOG).open("rb") as file:
            if hashlib.file_digest(file, "sha256").digest() != hashlib.sha256(published).digest():
                file.seek(0)
                yield from verify_clone(file.read(), published)
    except OSError:
        return


def with_lag_told_once(findings: Sequence[Finding], entries: Sequence[LogEntry]) -> list[Finding]:
    """Return ``findings`` with those about publications that a clone has not pulled merged into one error.

    The result is still an error, because a repository whose history was reset looks like one that has not
    pulled. If there are no such findings, the warning that the log is behind stays a warning.
    """
    behind = next((finding for finding in findings if finding.code == "log-behind"), None)
    if behind is None:
        return list(findings)
    count = cast("int", behind.facts["count"])
    later = [entry.number for entry in entries[-count:]]
    others = [finding for finding in findings if finding.facts.get("number") not in later]
    if len(others) == len(findings):
        return others
    return [
        Finding.of("history-behind", finding.place, count=count) if finding is behind else finding
        for finding in others
    ]


def verify_head(entries: Sequence[LogEntry], head: str) -> Iterator[Finding]:
    """Yield a finding if no log entry's hash begins with ``head``, or if ``head`` has under 8 digits.

    Spaces and hyphens are ignored, because posters print the hash in groups of four digits.
    """
    digits = head.lower().replace("-", "").replace(" ", "")
    if len(digits) < 8 or not any(entry.digest.startswith(digits) for entry in entries):
        yield Finding.of("log-not-grown", Place(LOG))


def verify_versions(
    entries: Sequence[LogEntry],
    is_committed: Callable[[str, str], bool],
    purged: Mapping[str, frozenset[str] | None],
) -> Iterator[Finding]:
    """Yield a finding for each logged version of a record that is missing from the git history.

    ``is_committed(path, digest)`` says whether the file ever had that SHA-256. ``purged`` maps the SHA-256 of
    each purge record to the paths that it names, or to None if its signature is invalid.

    A version that a later, verified purge explains is not reported, but a logged purge that cannot be
    verified is.
    """
    lines = {entry.record: entry.number for entry in entries if entry.kind == LogKind.PURGE}
    for record, number in lines.items():
        if purged.get(record) is None:
            yield Finding.of("purge-unproved", Place(LOG, number), number=number)
    explained = {record: PurgedPaths(names) for record, names in purged.items() if names}
    for entry in entries:
        lost = (path for path, digest in entry.changes.items() if digest and not is_committed(path, digest))
        for path in sorted(lost):
            # A purge explains a missing version only if that version was published before the purge.
            later = (record for record in explained if lines.get(record, math.inf) > entry.number)
            if not any(path in explained[record] for record in later):
                yield Finding.of("history-rewritten", Place(path), number=entry.number)


def verify_corrections(read: Read, entries: Sequence[LogEntry]) -> Iterator[Finding]:
    """Yield a finding for each replaced public version that the site does not list as corrected.

    ``read`` returns the site's files; ``entries`` are its log.
    """
    public = _entries_at_build(entries)
    current = _last_digests(public)
    replaced = _replaced_versions(public, current)
    manifest = manifest_of_site(read) if replaced else None
    if manifest is None:
        return
    # The villages' folders in the site.
    homes = [part.rpartition("/")[0] for part in sorted(manifest.parts)]
    lists = [content for home in homes if (content := read(f"{home}/{REPLACED_VERSIONS}")) is not None]
    # An older site has no such lists, and names commits on its corrections pages instead.
    if not lists and any(_COMMIT.search(read(f"{home}/{_PAGE}") or b"") for home in homes):
        return
    disclosed = {
        (version["record"], version["sha256"])
        for content in lists
        for version in json.loads(content)["replaced"]
    }
    # The pages of a rolled-back village were built before its later versions, so they cannot list them.
    held = tuple(f"/{folder}/" for folder in manifest.named(HELD))
    rolled_back = {
        path: entry.kind == LogKind.ROLLBACK
        for entry in public
        if held
        for path in entry.changes
        if path in current
    }
    for (path, digest), number in sorted(replaced.items()):
        if (path, digest) in disclosed:
            continue
        is_held = rolled_back.get(path) and any(folder in path for folder in held)
        if not is_held:
            yield Finding.of("correction-missing", Place(path), number=number, digest=digest[:8])


def _replaced_versions(
    entries: Sequence[LogEntry], current: Mapping[str, str | None]
) -> dict[tuple[str, str], int]:
    """Map the path and SHA-256 of each replaced record version to the log entry that first published it."""
    return {
        (path, digest): entry.number
        for entry in reversed(entries)
        for path, digest in entry.changes.items()
        if digest and current.get(path, digest) != digest and is_record(path)
    }


def _last_digests(entries: Sequence[LogEntry]) -> dict[str, str | None]:
    """Return the last SHA-256 (None if deleted) of each path that appears in several log entries.

    Hash collisions may add some paths that appear only once.
    """
    # Mark seen paths in a byte array indexed by hash: a set of a city's paths would take five times the
    # memory.
    seen = bytearray(1 + 16 * sum(len(entry.changes) for entry in entries))
    last: dict[str, str | None] = {}
    for entry in entries:
        for path, digest in entry.changes.items():
            slot = hash(path) % len(seen)
            if seen[slot]:
                last[path] = digest
            seen[slot] = 1
    return last


def verify_shown(read: Read, entries: Sequence[LogEntry]) -> Iterator[Finding]:
    """Yield a finding for each village whose page properties (shown.json) differ from the logged ones."""
    manifest = manifest_of_site(read)
    # If the site does not match the last log entry, ``verify_log`` already reports that.
    if manifest is None or not entries or entries[-1].site != manifest.root:
        return
    lines: dict[str, list[LogEntry]] = {}
    for entry in entries:
        for folder in entry.shown:
            lines.setdefault(folder, []).append(entry)
    for path in map(shown_path, sorted(manifest.parts)):
        village = read_shown(read(path))
        if village is None:
            continue
        folder = village.folder
        logged = shown_after({folder: entry.shown[folder]} for entry in lines.get(folder, ()))
        if changes := record_changes(logged.get(folder, {}), village.records):
            yield Finding.of("shown-not-logged", Place(path), count=len(changes))


def _entries_at_build(entries: Sequence[LogEntry]) -> Sequence[LogEntry]:
    """Return ``entries`` up to the one that first published the live site, following rollbacks back.

    A site that a rollback restored cannot mention later changes.
    """
    numbers = {entry.digest: entry.number for entry in entries}
    while entries and entries[-1].kind == LogKind.ROLLBACK:
        entries = entries[: numbers.get(entries[-1].record, 0)]
    return entries

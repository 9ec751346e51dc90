"""Verifies lists of persons, and the pages of expired lists, against their list commitments.

A commitment is a public file with a list's length, totals and salted hash. It remains after the names are
taken down.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from decimal import Decimal
from html import unescape
from typing import NamedTuple

from generator.core.language import use_language
from generator.core.language.languages import Language
from generator.core.values.finding import Finding, Place
from generator.core.values.list_commitment import ListCommitment
from generator.core.values.publication_log import LogEntry
from generator.core.values.shown_records import is_displayed
from generator.core.values.site import file_name
from generator.core.values.village import Village
from generator.read.folders.stored_files import COMMITMENT_SUFFIX
from generator.read.list_versions import ListVersions
from generator.read.package_reader import PackageReader
from generator.read.registers.commitment_file import read_commitment
from generator.render.parts.commitment_text import commitment_values

Read = Callable[[str], bytes | None]
_PAGE = "/index.html"
# The large figure on a list's page, after any currency sign, such as 12,500.00.
_TOTAL = re.compile(r'<p class="big">[^<\d-]*(-?\d[\d,]*(?:\.\d+)?)')
_TAG = re.compile(r"<[^>]*>")


def commitment_paths(paths: Iterable[str]) -> list[str]:
    """Return the paths that are commitments of expired lists, in order."""
    return sorted(path for path in paths if path.endswith(COMMITMENT_SUFFIX))


def verify_commitments(
    read: Read, paths: Iterable[str], entries: Sequence[LogEntry], language: Language | None = None
) -> Iterator[Finding]:
    """Yield a finding if an expired list's page differs from its commitment, or the commitment is unlogged.

    ``paths`` are the site's files, and are iterated twice. ``language`` is that of the pages. A match proves
    the originally published totals only if the commitment was never replaced; see ``replaced_commitments``.
    """
    commitment_files = commitment_paths(paths)
    if not commitment_files:
        return
    pages = _pages(paths, set(commitment_files))
    logged = {
        digest
        for entry in entries
        for path, digest in entry.changes.items()
        if path.endswith(COMMITMENT_SUFFIX)
    }
    for path in commitment_files:
        content = read(path)
        if content is None:
            continue  # the manifest check reports the missing file
        commitment = read_commitment(content, path)
        if isinstance(commitment, Finding):
            yield commitment
            continue
        if entries and hashlib.sha256(content).hexdigest() not in logged:
            yield Finding.of("seal-not-logged", Place(path))
        page = pages.get(path)
        text = (read(page) if page is not None else None) or b""
        with use_language(language):
            matches = _page_states(text.decode("utf-8", "replace"), commitment)
        if not matches:
            yield Finding.of("seal-page-differs", Place(page or path))


class ReplacedCommitments(NamedTuple):
    """The paths of a site's commitments that took the place of another one in the log."""

    # The list was on display with its new commitment, so villagers could check the correction.
    displayed: list[str]
    never_displayed: list[str]


def replaced_commitments(
    read: Read, paths: Iterable[str], entries: Sequence[LogEntry]
) -> ReplacedCommitments:
    """Return the commitments among ``paths`` that are not the first ones that the log has for their lists."""
    was_displayed = _replacements(entries)
    replaced = ReplacedCommitments([], [])
    for path in commitment_paths(paths) if was_displayed else ():
        digest = hashlib.sha256(read(path) or b"").hexdigest()
        if was_displayed.get(digest):
            replaced.displayed.append(path)
        elif digest in was_displayed:
            replaced.never_displayed.append(path)
    return replaced


def _replacements(entries: Sequence[LogEntry]) -> dict[str, bool]:
    """Map the SHA-256 of each commitment that replaced another to whether its list was displayed since."""
    firsts: dict[str, str] = {}
    current: dict[str, str | None] = {}
    on_display: dict[str, bool] = {}
    was_displayed: dict[str, bool] = {}
    for entry in entries:
        changed = {path: digest for path, digest in entry.changes.items() if path.endswith(COMMITMENT_SUFFIX)}
        states = dict(_display_states(entry))
        current |= changed
        on_display |= states
        for path, digest in changed.items():
            # True unless this is the first commitment that the log has for the list.
            if digest and firsts.setdefault(path, digest) != digest:
                was_displayed[digest] = False
        for path in (*changed, *states):
            digest = current.get(path)
            if digest in was_displayed and on_display.get(path):
                was_displayed[digest] = True
    return was_displayed


def _display_states(entry: LogEntry) -> Iterator[tuple[str, bool]]:
    """Yield the commitment's path for each list whose page changed, and whether the list is on display."""
    for folder, records in entry.shown.items():
        for record, aspects in records.items():
            if record.endswith(COMMITMENT_SUFFIX):
                yield f"{folder}/{record}", is_displayed(aspects)


def _pages(paths: Iterable[str], commitments: Container[str]) -> dict[str, str]:
    """Map each commitment file in ``commitments`` to the page of its list of persons."""
    pages: dict[str, str] = {}
    for path in paths:
        parts = path.split("/")
        if path.endswith(_PAGE) and len(parts) == 4:
            slug, item, file_stem, _page = parts
            if (commitment := f"{slug}/data/{file_name(item, file_stem)}{COMMITMENT_SUFFIX}") in commitments:
                pages[commitment] = max(path, pages.get(commitment, path))
    return pages


def _page_states(page: str, commitment: ListCommitment) -> bool:
    if any(
        Decimal(total.replace(",", "")) not in commitment.totals.values() for total in _TOTAL.findall(page)
    ):
        return False
    # Strip the HTML tags, because a sentence may contain elements that only prevent line breaks.
    text = unescape(_TAG.sub("", page.replace("</p>", "\n")))
    return all(_has_any(text, wordings) for wordings in commitment_values(commitment))


def _has_any(text: str, wordings: Sequence[str]) -> bool:
    """Return whether a text has one of the wordings, and no further digits continue its number."""
    choices = "|".join(map(re.escape, wordings))
    return re.search(rf"(?:{choices})(?!(?<=\d)[,.]?\d)", text) is not None


def verify_lists(package_reader: PackageReader, village: Village) -> list[Finding | None]:
    """Check each remaining list of persons against its commitment: None for a match, otherwise a finding.

    Lists without a commitment (salted hash) or without a salt are skipped. While a newer version waits in the
    private repository, the published version is checked, unless that version was deleted.
    """
    versions = ListVersions(package_reader.config, package_reader)
    results: list[Finding | None] = []
    for resource in package_reader.read_lists(village):
        commitment = resource.private_list.commitment
        if resource.private_list.is_forgotten or commitment is None or not resource.private_list.salt:
            continue
        if commitment.binds(resource.table, resource.private_list.salt):
            results.append(None)
            continue
        is_committed = versions.is_committed(resource)
        if is_committed and versions.bound_by(resource, commitment):
            results.append(None)
        elif not (is_committed and versions.was_deleted(resource)):
            results.append(Finding.of("seal-stale", Place(resource.path)))
    return results

"""Verify commitments: whether what is still said of a list of persons is what was bound while it hung."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from html import unescape

from generator.messages import use_language
from generator.messages.languages import Language
from generator.model.finding import Finding, Place
from generator.model.list_commitment import ListCommitment
from generator.model.publication_log import LogEntry
from generator.model.site import file_name
from generator.model.village import Village
from generator.pages.village.expired_list import commitment_values
from generator.readers.commitment_file import read_commitment
from generator.readers.package_reader import PackageReader
from generator.readers.source_file import SEAL_SUFFIX

Read = Callable[[str], bytes | None]
_PAGE = "/index.html"
_TAG = re.compile(r"<[^>]*>")


def commitment_paths(paths: Iterable[str]) -> list[str]:
    """Return those of a site's files that are seals of lists whose names are not shown any more."""
    return [path for path in paths if path.endswith(SEAL_SUFFIX)]


def verify_commitments(
    read: Read, paths: Sequence[str], entries: Sequence[LogEntry], language: Language | None = None
) -> Iterator[Finding]:
    """Yield the closed lists of a site whose page does not say what their seal does, or whose seal is new.

    ``paths`` are the site's files, ``language`` is that of its pages, whichever this program speaks. Each
    seal must be one that the log registered: the first time it did so the list was still there, so the totals
    shown today are those of then.
    """
    sealed = commitment_paths(paths)
    if not sealed:
        return
    pages = _pages(paths)
    logged = {digest for entry in entries for digest in entry.changes.values()}
    for path in sealed:
        content = read(path)
        if content is None:
            continue  # that it is missing was said of the manifest
        seal = read_commitment(content, path)
        if isinstance(seal, Finding):
            yield seal
            continue
        if entries and hashlib.sha256(content).hexdigest() not in logged:
            yield Finding.of("seal-not-logged", Place(path))
        page = pages.get(path.removesuffix(SEAL_SUFFIX))
        text = (read(page) if page is not None else None) or b""
        with use_language(language):
            is_told = _says(text.decode("utf-8", "replace"), seal)
        if not is_told:
            yield Finding.of("seal-page-differs", Place(page or path))


def _pages(paths: Iterable[str]) -> dict[str, str]:
    """Return the page of each record by the name, without its suffix, of the file that publishes it."""
    found = {}
    for path in paths:
        parts = path.split("/")
        if path.endswith(_PAGE) and len(parts) == 4:
            slug, item, stem, _page = parts
            found[f"{slug}/data/{file_name(item, stem)}"] = path
    return found


def _says(page: str, seal: ListCommitment) -> bool:
    # What is kept on one line stands in an element of its own, in the middle of a sentence.
    text = unescape(_TAG.sub("", page))
    return all(any(words in text for words in ways) for ways in commitment_values(seal))


def verify_lists(package_reader: PackageReader, village: Village) -> list[Finding | None]:
    """Return for each list that a village still holds None, or the finding that its seal is not its own."""
    found: list[Finding | None] = []
    for resource in package_reader.read_lists(village):
        if not resource.is_forgotten and resource.seal is not None and resource.salt:
            is_own = resource.seal.binds(resource.table, resource.salt)
            found.append(None if is_own else Finding.of("seal-stale", Place(resource.path)))
    return found

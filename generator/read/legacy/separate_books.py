"""Keeps apart the books of one name that versions up to 0.7 told apart by their files and balances.

Such a book keeps its figures, with a doubt, until its file is edited, named or made to connect.

The ``read.books`` package defines *book*, *series* and *slug*. A file *connects* if it opens with the balance
at which the file before it closed.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import Any

from generator.core.git.file_versions import committed_version
from generator.core.legacy.reading_options import reading_options
from generator.core.values.resource import Resource
from generator.read.books.book_parts import BookEnd, BookJoint, follow_books, read_books
from generator.read.books.split_books import can_be_part
from generator.read.books.unnamed_books import with_books
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import possible_paths

_ReadVersion = Callable[[Resource, bytes], Resource]


def with_separate_books(
    resources: Sequence[Resource], shown: ShownFiles, read_version: _ReadVersion
) -> list[Resource]:
    """Return the sorted ``resources``, of which those that were published as a further book are marked."""
    paths: set[str] = set()
    for _item, group in groupby(resources, key=lambda resource: resource.item.name):
        ledgers = [ledger.kept_apart(False) for ledger in group if ledger.item.schema.book_fields]
        paths |= _published_apart(ledgers, shown, read_version)
    return _marked(resources, paths)


def _published_apart(ledgers: Sequence[Resource], shown: ShownFiles, read_version: _ReadVersion) -> set[str]:
    digests = {ledger.path: _stored_digest(ledger, shown) for ledger in ledgers}
    if not any(ledger.book_set and digests[ledger.path] for ledger in ledgers):
        return set()
    unchanged = {ledger.path for ledger in ledgers if digests[ledger.path] == ledger.sha256}
    paths = _unconnected(ledgers, unchanged)
    if not paths:
        return paths
    # The parts of one book also stop connecting if an earlier file is corrected. Only the versions that
    # were published show whether the files were separate books.
    stored = []
    for ledger in ledgers:
        digest = digests[ledger.path]
        if ledger.path in unchanged:
            stored.append(ledger)
        elif digest:
            content = committed_version(shown.log.parent, ledger.path, digest, possible_paths)
            stored.append(ledger if content is None else read_version(ledger, content))
    return paths & _unconnected(stored, unchanged)


def _stored_digest(ledger: Resource, shown: ShownFiles) -> str:
    """Return the digest of the ledger's last version that such a release published; "" if there is none."""
    editions = shown.versions(ledger.unique_path)
    digests = [digest for digest, edition in editions.items() if reading_options(edition).has_books_by_slug]
    if ledger.sha256 in digests:
        return ledger.sha256
    return digests[-1] if digests else ""


def _marked(resources: Sequence[Resource], paths: Collection[str]) -> list[Resource]:
    marked = list(resources)
    for index, resource in enumerate(resources):
        is_apart = resource.path in paths
        if resource.filing.is_kept_apart != is_apart:
            marked[index] = resource.kept_apart(is_apart)
    return marked


def _unconnected(ledgers: Sequence[Resource], unchanged: Collection[str]) -> set[str]:
    """Return the paths among ``unchanged`` of the files that begin a second book of one name."""
    paths: set[str] = set()
    while path := next((path for path in _second_books(_marked(ledgers, paths)) if path in unchanged), ""):
        paths.add(path)
    return paths


def _second_books(ledgers: Sequence[Resource]) -> Iterator[str]:
    """Yield the path of a file for each place where two files were not read as one book."""
    ends: dict[tuple[Any, ...], BookEnd] = {}
    for _period, group in groupby(with_books(ledgers), key=lambda ledger: ledger.period):
        parts = sorted(
            filter(can_be_part, group), key=lambda ledger: (not ledger.filing.split, ledger.part_index)
        )
        for joint in follow_books([read_books(ledger) for ledger in parts], ends):
            earlier = joint.earlier.file.ledger
            later = joint.later.ledger
            if earlier.period == later.period:
                is_separate = not _was_next_part(joint)
            else:
                is_separate = _was_new_book(joint, parts)
            if is_separate:
                yield later.path if later.slug else earlier.path


def _was_new_book(joint: BookJoint, parts: Sequence[Resource]) -> bool:
    """Return whether a period's first file of a book has another balance and slug than the book had."""
    series, end, file = joint
    if file.books[series].opening in (None, end.closing):
        return False
    former_set = end.file.ledger.book_set
    if file.ledger.filing.split and any(part.slug == former_set for part in parts):
        return file.ledger.slug != former_set
    return series in file.ledger.filing.taken_over


def _was_next_part(joint: BookJoint) -> bool:
    """Return whether a file was read as the continuation of another file of its period."""
    series, end, file = joint
    earlier = end.file.books[series]
    later = file.books[series]
    if not file.ledger.filing.split:
        return False
    is_in_order = earlier.days[-1] <= later.days[0]
    is_named = not set(series) <= set(file.ledger.table.schema.unnamed_book)
    has_plain_names = _has_plain_name(end.file.ledger) and _has_plain_name(file.ledger)
    if later.opening is None:
        return is_in_order or (is_named and has_plain_names)
    if later.opening and later.opening == end.closing:
        return is_in_order and bool(earlier.entries)
    opens_afterwards = bool(earlier.entries) and earlier.days[-1] < later.start
    return opens_afterwards and has_plain_names and (later.has_opening_row or is_named)


def _has_plain_name(ledger: Resource) -> bool:
    """Return whether a file's slug is at most a number. A word, such as "east", stood for an owner."""
    slug = replace(ledger, filing=ledger.filing._replace(split=None)).book_set
    return not slug or slug.isdecimal()

"""Finds which versions of each data file were public, according to the publication log alone.

Commits can be falsified by a wrong clock or a rewritten history; the log cannot, since each line holds the
hash of the one before. A "record" here is one data file, named like "finance/2026-03.csv". Its "aspects" are
the logged properties of its page (state, totals, digests). The "register" is a village's publications.csv.
"""

from __future__ import annotations

import hashlib
import re
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date
from math import inf
from typing import NamedTuple

from generator.compare.versions.timeline import FileVersion
from generator.core.values.item import FORMATS
from generator.core.values.publication_log import ERASURES, SET_UP, START, LogEntry, LogKind, days_of
from generator.core.values.resource import MAPPING_FILE, WORDS, Resource
from generator.read.folders.find_files import TOWNSHIP
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, canonical_path, record_key

# A record's file is named after its period. So village.yaml and publications.csv do not match.
_RECORD = re.compile(
    r"(?P<folder>.+)/(?P<record>[^/\n]+/[0-9]{4}(?:[QH][0-9]|(?:-[0-9]{2})*)(?:--[a-z0-9-]+)?"
    rf"(?:\.sealed)?\.(?i:yml|{'|'.join(FORMATS)}))"
)
HEAD_PREFIX = "# "
ABSENT = "-"
# Prefixes of the lines in a village's log text: "=" for a record's aspects, "@" for a file's authors, and "%"
# for the SHA-256 of publications.csv, village.yaml or words.csv.
SHOWN_PREFIX = "="
BY_PREFIX = "@"
REGISTERED_PREFIX = "%"
REGISTER_FILE = "publications.csv"
VILLAGE_FILE = "village.yaml"
_VILLAGE_FILE_DIGEST = re.compile(rf"^{REGISTERED_PREFIX}(\w+) {re.escape(VILLAGE_FILE)}$", re.MULTILINE)
# Marks the county's first publication when it is not entry 1, because erasures were logged before it.
FIRST = "first"


class PublicContents:
    """Looks up a file's committed ``versions`` and its current ``content`` by SHA-256, reading lazily.

    A version that a purge rewrote is read as it is now: ``erased`` maps its SHA-256 to the new one.
    """

    def __init__(
        self,
        versions: Sequence[FileVersion],
        content: bytes | None,
        read: Callable[[str], bytes | None],
        erased: Mapping[str, str] | None = None,
    ) -> None:
        self._erased = erased or {}
        self._versions = versions
        self._content = content
        self._read = read
        self._indexes_by_digest: dict[str, list[int]] | None = None
        self._content_by_digest: dict[str, bytes] = {}

    def of(self, digest: str) -> bytes | None:
        """Return the bytes with this SHA-256, None where they are nowhere in the file's history."""
        self._positions()
        return self._content_by_digest.get(digest)

    def holds(self, blob: str, digest: str) -> bool:
        """Return whether the git blob ``blob`` is the version of the file with the SHA-256 ``digest``."""
        return self.of(digest) is not None and self.of(digest) == self._read(blob)

    def first_index_of(self, digest: str) -> int:
        """Return the index of the file's first version with this SHA-256, or -1 if there is none."""
        return min(self._positions().get(digest, ()), default=-1)

    def places_of(self, public: Sequence[PublicVersion]) -> list[int | None]:
        """Return the index in the file's history of each of ``public``, None where it has none.

        The same bytes may occur several times. The match is the latest one that precedes the matches of later
        publications, preferably one that was committed by the day of publication.
        """
        known = self._positions()
        indexes: list[int | None] = []
        limit = len(self._versions)
        following: str | None = None
        for version in reversed(public):
            # The versions published before and after a purge are the same commit in the rewritten history.
            # Comparing their new hashes lets both match that commit.
            places = known.get(version.digest, ())
            digest = self._erased.get(version.digest, version.digest)
            # A rollback republishes an older version, so it may match anywhere in the history.
            upper_bound = len(self._versions) if version.is_back else limit + (digest == following)
            candidates = [index for index in places if index < upper_bound]
            in_time = [index for index in candidates if self._versions[index].since <= version.day]
            index = next(reversed(in_time or candidates), None)
            # Skip back over commits that only moved the file.
            while index is not None and index - 1 in places:
                index -= 1
            indexes.append(index)
            if index is not None and not version.is_back:
                limit, following = index, digest
        return indexes[::-1]

    def _positions(self) -> dict[str, list[int]]:
        if self._indexes_by_digest is None:
            self._indexes_by_digest = {}
            digests = {"": ""}
            for index, version in enumerate(self._versions):
                for blob in (*version.passed, version.blob):
                    if blob not in digests:
                        digests[blob] = self._remember(self._read(blob))
                self._indexes_by_digest.setdefault(digests[version.blob], []).append(index)
            self._remember(self._content)
            for old, new in self._erased.items():
                if old not in self._content_by_digest and new in self._content_by_digest:
                    self._content_by_digest[old] = self._content_by_digest[new]
                    self._indexes_by_digest[old] = self._indexes_by_digest.get(new, [])
        return self._indexes_by_digest

    def _remember(self, content: bytes | None) -> str:
        """Store ``content`` under its SHA-256 and return that hash; "?" for unreadable content."""
        if content is None:
            return "?"
        digest = hashlib.sha256(content).hexdigest()
        self._content_by_digest[digest] = content
        return digest


class PublicVersion(NamedTuple):
    """One version of a record, published by the log entry with the number ``line``.

    ``digest`` is the SHA-256 of the file, or "" if the record was removed. ``day`` is the date of publication
    in China, ``as_of`` the date for which the site was built, and ``path`` the record's path at that time.
    ``is_back`` marks a rollback. A version that is not published yet has ``line`` 0.
    """

    line: int
    day: date
    as_of: date
    digest: str
    path: str
    is_back: bool = False


def record_of(path: str) -> str:
    """Return a record's name, such as "finance/2026-03.csv", which stays the same if its village moves."""
    return "/".join(canonical_path(path).split("/")[-2:])


def record_name(resource: Resource) -> str:
    """Return a record's name in the log; a list of persons is logged under its commitment file's name."""
    if resource.item.is_private:
        return f"{resource.item.name}/{resource.stem}{COMMITMENT_SUFFIX}"
    return record_of(resource.unique_path)


def is_same_record(path: str, other: str) -> bool:
    """Return whether two paths in the history of one file have the same period and slug."""
    return record_key(path.rpartition("/")[2]) == record_key(other.rpartition("/")[2])


def is_record(path: str) -> bool:
    """Return whether a logged path is a record, rather than a file such as village.yaml."""
    return _RECORD.fullmatch(path) is not None


def log_by_folder(entries: Sequence[LogEntry], last_day: date = date.max) -> dict[str, str]:
    """Return the log's changes by village folder, as a text that ``public_versions`` parses.

    Text takes little memory, and only one of thousands of villages is parsed at a time.

    Each entry starts with a line that has its number, its date, the date for which the site was built, its
    kind, the program's version and the folder. The other lines are a value and a name, with "-" for a
    removal:

        # 7 2026-04-02 2026-04-02 <kind> 0.8.0 content/dong/xi
        <SHA-256> finance/2026-03.csv
        %<SHA-256> publications.csv
        =money=0/1000.00/0,rules=kcbhpaadmmfe finance/2026-03.csv
        @account:li finance/2026-03.csv
    """
    texts: dict[str, bytearray] = {}
    # The entries that directly follow an erasure which was logged before any site was published.
    firsts = {entry.number + 1 for entry in entries if entry.kind in ERASURES and entry.site == START}
    for entry, written in zip(entries, days_of(entries), strict=True):
        day = min(written, last_day)
        kind = FIRST if entry.number in firsts else entry.kind
        engine = "".join(str(entry.engine).split()) or "0"
        lines: dict[str, list[str]] = {}
        for path, digest in sorted(entry.changes.items()):
            if match := _RECORD.fullmatch(path):
                lines.setdefault(match["folder"], []).append(f"{digest or ABSENT} {match['record']}\n")
            elif path.endswith((f"/{REGISTER_FILE}", f"/{VILLAGE_FILE}", f"/{WORDS}", f"/{MAPPING_FILE}")):
                folder, _slash, name = path.rpartition("/")
                lines.setdefault(folder, []).append(f"{REGISTERED_PREFIX}{digest or ''} {name}\n")
        for folder, records in entry.shown.items():
            folder_lines = lines.setdefault(folder, [])
            folder_lines += (
                f"{SHOWN_PREFIX}{aspects or ABSENT} {record}\n" for record, aspects in records.items()
            )
        for path, authors in entry.by.items():
            match = _RECORD.fullmatch(path)
            folder, name = (match["folder"], match["record"]) if match else path.rpartition("/")[::2]
            # The author of the configuration is noted for every village in the entry, and a file's only for
            # its own.
            for village_path in lines if path == SET_UP else lines.keys() & {folder}:
                lines[village_path].append(f"{BY_PREFIX}{authors} {name}\n")
        for folder, folder_lines in lines.items():
            head = f"{HEAD_PREFIX}{entry.number} {day} {entry.as_of} {kind} {engine} {folder}\n"
            texts.setdefault(folder, bytearray()).extend("".join((head, *folder_lines)).encode())
    return {folder: lines.decode() for folder, lines in texts.items()}


def public_versions(logged: str) -> dict[str, tuple[PublicVersion, ...]]:
    """Return the versions in one village's log text, by record ("finance/2026-03.csv") and in order."""
    by_record: dict[str, list[PublicVersion]] = {}
    number = 0
    day = date.min
    as_of = date.min
    folder = ""
    is_back = False
    for line in logged.split("\n")[:-1]:
        if line.startswith(HEAD_PREFIX):
            first, moment, checked_on, kind, _engine, folder = line.removeprefix(HEAD_PREFIX).split(" ", 5)
            number = int(first)
            is_back = kind == LogKind.ROLLBACK
            day = date.fromisoformat(moment)
            as_of = date.fromisoformat(checked_on)
            continue
        if line.startswith((SHOWN_PREFIX, BY_PREFIX, REGISTERED_PREFIX)):
            continue
        digest, record = line.split(" ", 1)
        chain = by_record.setdefault(record, [])
        if chain and chain[-1].line == number:
            # One entry removed the record from its old folder and added it to the new one. Keep only the
            # addition.
            chain.pop()
        sha256 = "" if digest == ABSENT else digest
        chain.append(PublicVersion(number, day, as_of, sha256, f"{folder}/{record}", is_back))
    return {record: tuple(versions) for record, versions in by_record.items()}


def with_moved_folders(
    texts: Mapping[str, str],
    left: Collection[str],
    folders: Iterable[str],
    present: Callable[[str], Mapping[str, str]],
    identify: Callable[[str, str], set[str]] | None = None,
) -> dict[str, str]:
    """Return the log texts ``texts``, the text of a moved village joined to that of its new folder.

    ``left`` are the folders that no longer exist. Each is matched with the new folder that has most of its
    files unchanged, or else with a new folder of the same name, code or slug. ``present`` returns the SHA-256
    of the records on disk in one of ``folders``. ``identify`` returns the codes and the slug in a folder's
    village.yaml, given the SHA-256 of that file.
    """
    if not left:
        return dict(texts)
    folder_by_content = {
        (record, digest): folder for folder, record, digest in _first_seen(texts, folders, present)
    }
    folder_by_name = {
        folder.rpartition("/")[2]: folder
        for folder in sorted(set(folder_by_content.values()))
        if folder not in left
    }
    joined = dict(texts)
    # In the log's order, so that a village that moved twice is followed to the end.
    for folder in sorted(left, key=lambda name: _first_line(texts[name])):
        states = {
            record: next((version.digest for version in reversed(versions) if version.digest), "")
            for record, versions in public_versions(joined[folder]).items()
        }
        states[VILLAGE_FILE] = "".join(_VILLAGE_FILE_DIGEST.findall(joined[folder])[-1:])
        matches = Counter(
            folder_by_content[state]
            for state in states.items()
            if folder_by_content.get(state, folder) != folder
        )
        name = folder.rpartition("/")[2]
        namesake = None if name == TOWNSHIP else folder_by_name.get(name)
        destination = min(matches, key=lambda name: (-matches[name], name), default=namesake)
        if not destination and identify is not None:
            later = _later_villages(folder, texts, folder_by_content)
            known = identify(folder, states[VILLAGE_FILE]) if later else set()
            destination = next((other for other, digest in later if known & identify(other, digest)), None)
        if destination:
            joined[destination] = joined.pop(folder) + joined.get(destination, "")
    return joined


def _later_villages(
    folder: str, texts: Mapping[str, str], folder_by_content: Mapping[tuple[str, str], str]
) -> list[tuple[str, str]]:
    """Return each village that appeared after ``folder``, oldest first, with the SHA-256 of its own file."""
    villages = sorted(
        (_first_line(texts[other]) if other in texts else inf, other, digest)
        for (name, digest), other in folder_by_content.items()
        if name == VILLAGE_FILE
    )
    return [(other, digest) for line, other, digest in villages if line > _first_line(texts[folder])]


def with_gone_villages(texts: Mapping[str, str], left: Iterable[str]) -> dict[str, str]:
    """Return the log texts ``texts``, those of the deleted villages ``left`` moved to their township.

    Their records are called "qingshi/finance/2026-03.csv" there.
    """
    with_gone = dict(texts)
    for folder in sorted(left):
        township, _slash, village = folder.rpartition("/")
        lines = with_gone.pop(folder, "").split("\n")[:-1]
        for line in lines:
            if line.startswith(HEAD_PREFIX):
                rewritten = f"{line.removesuffix(folder)}{township}"
            else:
                rewritten = line.replace(" ", f" {village}/", 1)
            office_folder = f"{township}/{TOWNSHIP}"
            with_gone[office_folder] = f"{with_gone.get(office_folder, '')}{rewritten}\n"
    return with_gone


def _first_seen(
    texts: Mapping[str, str], folders: Iterable[str], present: Callable[[str], Mapping[str, str]]
) -> Iterator[tuple[str, str, str]]:
    """Yield (folder, record, SHA-256) for the initial files of folders added after the first publication."""
    beginning = min(map(_first_line, texts.values()))
    for folder, text in texts.items():
        if _first_line(text) > beginning:
            block = text.removeprefix(HEAD_PREFIX).split(f"\n{HEAD_PREFIX}", 1)[0]
            for line in block.strip("\n").split("\n")[1:]:
                digest, record = line.split(" ", 1)
                yield folder, record, digest.removeprefix(REGISTERED_PREFIX)
    for folder in folders:
        if folder not in texts:
            for record, digest in present(folder).items():
                yield folder, record, digest


def _first_line(text: str) -> int:
    return int(text.removeprefix(HEAD_PREFIX).split(" ", 1)[0])


def with_renamed(
    known: Mapping[str, tuple[PublicVersion, ...]],
    present: Mapping[str, str],
    renamed: Iterable[tuple[str, str]],
) -> dict[str, tuple[PublicVersion, ...]]:
    """Return the published versions ``known``, listing a renamed record under its current name.

    ``renamed`` are the renames that git detected. A record also counts as renamed if an identical file of the
    same item appeared when it disappeared. ``present`` has the SHA-256 of each existing record.
    """
    public = dict(known)
    appeared = {
        (known[record][0].line, known[record][0].digest) if record in known else (0, digest): record
        for record, digest in present.items()
    }
    pairs = list(renamed)
    for record, versions in known.items():
        if record not in present:
            with_content = [version for version in versions if version.digest]
            line = 0 if versions[-1].digest else versions[-1].line
            new_name = appeared.get((line, with_content[-1].digest), "") if with_content else ""
            if new_name:
                pairs.append((record, new_name))
    for former, new_name in pairs:
        if former in public and former not in present and _item_of(former) == _item_of(new_name):
            public[new_name] = in_order((*public.pop(former), *public.get(new_name, ())))
    return public


def _item_of(record: str) -> str:
    return record.partition("/")[0]


def in_order(versions: Iterable[PublicVersion]) -> tuple[PublicVersion, ...]:
    """Sort a renamed file's versions by log entry; within one entry, keep the addition, not the removal."""
    by_line: dict[int, PublicVersion] = {}
    for version in sorted(versions, key=lambda version: (version.line, bool(version.digest))):
        by_line[version.line] = version
    return tuple(by_line.values())


def supporting_versions(logged: str, name: str) -> list[PublicVersion]:
    """Return the published versions of a village's words.csv or mappings.yaml, oldest first."""
    versions: list[PublicVersion] = []
    if f" {name}\n" not in logged:
        return versions
    head = ""
    for line in logged.split("\n"):
        if line.startswith(HEAD_PREFIX):
            head = line.removeprefix(HEAD_PREFIX)
        elif line.startswith(REGISTERED_PREFIX) and line.endswith(f" {name}"):
            number, day, as_of, kind, _engine, folder = head.split(" ", 5)
            days = (date.fromisoformat(day), date.fromisoformat(as_of))
            digest = line[1:].partition(" ")[0]
            versions.append(
                PublicVersion(int(number), *days, digest, f"{folder}/{name}", kind == LogKind.ROLLBACK)
            )
    return list(in_order(versions))

"""The publication log: an append-only hash chain with one line per release.

Here a "record" is one data file. A "purge" removes data from the repository's history.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta, timezone
from enum import StrEnum
from itertools import pairwise

from generator.core.values.log_signatures import NAME as SIGNATURES
from generator.core.values.shown_records import ShownChanges

NAME = "disclosure-log.jsonl"
# The folder of the purge records, at the top of a repository.
PURGES = "purges"
# The folder beside the log that holds the timestamps of its lines, as NNNNNN.tsr.
TIMESTAMPS = "disclosure-log.tsr"
START = "0" * 64
# The key, among a line's authors, for all configuration files: schemas, settings, theme, own pages.
SET_UP = "site_config"
SET_UP_PATHS = (SET_UP, "schemas", "mkdocs.yml", "docs", "overrides")
# No page uses these settings, and they change whenever a reviewer joins or changes their password.
REVIEWER_LISTS = ("site_config/people.yaml", "site_config/allowed_signers")
# Days are counted in the villagers' time zone.
CHINA = timezone(timedelta(hours=8))
_FIRST_LOGS = datetime(2026, 1, 1, tzinfo=UTC)
_HEX_DIGITS = b"0123456789abcdef"


def is_setting(path: str) -> bool:
    """Return whether a path below a county's root is a setting or a schema, and not a page or an asset."""
    is_data = path.endswith((".yaml", ".yml", ".json", ".lock"))
    return is_data and path.startswith((f"{SET_UP}/", "schemas/", "mkdocs.yml"))


class LogKind(StrEnum):
    """What a line of the log records."""

    PUBLICATION = "publication"
    ROLLBACK = "rollback"
    PURGE = "purge"
    LISTS_PURGE = "lists-purge"
    RECEIPT_ERASURE = "receipt-erasure"


# No release from before such a line may be kept or served again.
ERASURES = (LogKind.PURGE, LogKind.LISTS_PURGE, LogKind.RECEIPT_ERASURE)
# The start of a receipt's erasure, with the key order and spacing of ``LogEntry.line``. Matching this is much
# faster than parsing every entry, and a publication's entry can be megabytes long.
_ERASURE_ENTRY = re.compile(
    rf'{{"number":\d+,"before":"\w+","kind":"{LogKind.RECEIPT_ERASURE}",.*?,"record":"([0-9a-f]{{64}})"'.encode()
)


@dataclass(frozen=True, slots=True)
class LogEntry:
    """One line of the publication log."""

    number: int
    # The SHA-256 of the previous line, without its line break.
    before: str
    kind: LogKind
    # The time of publication, in UTC.
    moment: datetime
    # The date as of which the site was checked.
    as_of: date
    engine: str
    # The root hash of the site's manifest.
    site: str
    # The records that are new or changed (their SHA-256) or gone (None) since the previous line. These are
    # content digests, never commit ids, so that a purge leaves the chain intact. A list of persons is logged
    # by its list commitment.
    changes: Mapping[str, str | None] = field(default_factory=dict)
    # The SHA-256 of the purge record for a purge, and of the picture for an erased receipt. For a rollback,
    # it is the SHA-256 of the line whose release is served again, without its expired lists.
    record: str = ""
    # The page fingerprints (see ``shown_records``) that changed since the previous line.
    shown: ShownChanges = field(default_factory=dict)
    # Who pushed or signed each changed path: "account:name", "key:name", or "?" for somebody unknown.
    # An erasure names its signer or pusher here.
    by: Mapping[str, str] = field(default_factory=dict)
    # The reason for an erasure.
    reason: str = ""

    def line(self) -> bytes:
        """Return the line as it appears in the log, without its line break."""
        is_sorted = isinstance(self.changes, dict) and list(self.changes) == sorted(self.changes)
        fields = {
            "number": self.number,
            "before": self.before,
            "kind": self.kind,
            "moment": self.moment.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ"),
            "as_of": self.as_of.isoformat(),
            "engine": self.engine,
            "site": self.site,
            "changes": self.changes if is_sorted else dict(sorted(self.changes.items())),
        }
        optional = {"record": self.record, "shown": self.shown, "by": self.by, "reason": self.reason}
        fields |= {name: value for name, value in optional.items() if value}
        text = json.dumps(fields, ensure_ascii=False, separators=(",", ":"))
        # A file name need not be UTF-8: its invalid bytes are written as JSON escapes.
        return text.encode("utf-8", "backslashreplace")

    @property
    def digest(self) -> str:
        """Return the SHA-256 of the line: the head of the log when it is the last."""
        return hashlib.sha256(self.line()).hexdigest()


def logged_erasures(lines: Iterable[bytes]) -> frozenset[str]:
    """Return the hashes of the receipts whose erasure is recorded in these publication log entries."""
    return frozenset(match[1].decode() for match in map(_ERASURE_ENTRY.match, lines) if match)


def read_log(
    content: bytes, reader: Callable[[bytes, int, int], LogEntry | None] | None = None
) -> tuple[list[LogEntry], list[int]]:
    """Return the entries of a log and the numbers of its faulty lines, counted from 1.

    An unreadable or non-canonical line gives a fault and no entry; the chain is followed across it. Numbers
    and digests prove the order, so a wrong time is never a fault: see ``turned_back``. ``reader``
    stands in for ``read_line``.
    """
    entries: list[LogEntry] = []
    faults: list[int] = []
    if content and not content.endswith(b"\n"):
        faults.append(content.count(b"\n") + 1)
    before = START
    start = 0
    position = 0
    while (end := content.find(b"\n", start)) >= 0:
        entry = (reader or read_line)(content, start, end)
        position = position + 1
        if entry is not None:
            entries.append(entry)
        if entry is None or entry.before != before or entry.number != position:
            faults.append(position)
        before = hashlib.sha256(memoryview(content)[start:end]).hexdigest()
        start = end + 1
    return entries, faults


def read_line(content: bytes, start: int, end: int) -> LogEntry | None:
    """Return the entry between two offsets of a log; None where it is unreadable or not canonical."""
    line = content[start:end]
    try:
        fields = json.loads(line)
        entry = LogEntry(
            number=fields["number"],
            before=fields["before"],
            kind=LogKind(fields["kind"]),
            moment=datetime.fromisoformat(fields["moment"]).replace(tzinfo=UTC),
            as_of=date.fromisoformat(fields["as_of"]),
            engine=fields["engine"],
            site=fields["site"],
            changes=fields["changes"],
            record=fields.get("record", ""),
            shown=fields.get("shown", {}),
            by=fields.get("by", {}),
            reason=str(fields.get("reason", "")),
        )
        # Serialising the entry must give the same bytes, so that a line can hide no extra content.
        return entry if _is_valid(entry) and entry.line() == line else None
    except (ValueError, KeyError, TypeError, AttributeError):
        return None


def _is_valid(entry: LogEntry) -> bool:
    hashes = [value for value in entry.changes.values() if value is not None] + [entry.before, entry.site]
    # All hashes at once: the first line has one for every record of the county.
    is_hex = not "".join(hashes).encode().translate(None, _HEX_DIGITS)
    is_hex = is_hex and set(map(len, hashes)) == {len(START)}
    # Aspects and authors are single words, since a village's part of the log is kept as lines of words.
    words = ["".join(filter(None, records.values())) for records in (*entry.shown.values(), entry.by)]
    are_single_words = not any(" " in word or "\n" in word for word in words)
    return type(entry.number) is int and is_hex and are_single_words


def turned_back(entries: Sequence[LogEntry]) -> list[int]:
    """Return the numbers of the lines whose time is earlier than the previous line's: a clock was wrong."""
    return [entry.number for before, entry in pairwise(entries) if entry.moment < before.moment]


def state_after(entries: Iterable[LogEntry]) -> dict[str, str]:
    """Return the records that were public after the last of ``entries``, each with its SHA-256."""
    state: dict[str, str] = {}
    for entry in entries:
        state.update(entry.changes)  # type: ignore[arg-type]
        if not all(entry.changes.values()):
            for path, digest in entry.changes.items():
                if digest is None:
                    del state[path]
    return state


def days_of(entries: Sequence[LogEntry]) -> list[date]:
    """Return for each of ``entries`` the day (in China) on which it was written.

    A clock may be wrong, but the order is not. So no line is dated after a later one, and a time from before
    the first logs is replaced by that of the next line.
    """
    days: list[date] = []
    latest: datetime | None = None
    for entry in reversed(entries):
        if entry.moment >= _FIRST_LOGS:
            latest = min(entry.moment, latest or entry.moment)
        days.append((latest or entry.moment).astimezone(CHINA).date())
    return days[::-1]


def record_changes(before: Mapping[str, str], after: Mapping[str, str]) -> dict[str, str | None]:
    """Return what leads from one state of the records to another."""
    gone: dict[str, str | None] = {path: None for path in before if path not in after}
    return gone | {path: digest for path, digest in after.items() if before.get(path) != digest}


def is_append_only(older: bytes, newer: bytes) -> bool:
    """Return whether ``newer`` is ``older`` with nothing but whole lines added."""
    ends_with_full_line = older.endswith(b"\n") or not older
    return ends_with_full_line and newer.startswith(older)


def timestamp_path(number: int) -> str:
    """Return the path of the timestamp of line ``number``, relative to the log's folder."""
    return f"{TIMESTAMPS}/{number:06}.tsr"


def is_log_file(path: str) -> bool:
    """Return whether a file is written after the manifest: the log, its signatures or its time stamps."""
    return path in (NAME, SIGNATURES) or (path.startswith(f"{TIMESTAMPS}/") and path.endswith(".tsr"))

"""Verifies the signatures and time stamps of the publication log's entries, and its purge records."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime, time, timedelta
from pathlib import Path

from generator.compare.versions.county_erasures import county_erasures
from generator.core.config.config_reader import section_of
from generator.core.config.settings import is_required
from generator.core.git.run_git import git_output
from generator.core.git.ssh_signatures import verify_signature
from generator.core.language import _, as_aside, join_texts
from generator.core.system.shown_names import printable
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.log_signatures import NAME as SIGNATURES
from generator.core.values.log_signatures import NAMESPACE, LogSignature, read_signatures
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import PURGES, LogEntry, LogKind, timestamp_path
from generator.privacy.purge.purge_record import (
    ALLOWED,
    read_purge_record,
    record_digests,
    verify_record,
)
from generator.privacy.purge.unsigned_records import is_accepted_unsigned
from generator.publish.log.rfc3161 import read_timestamp, verify_timestamp

# The allowed difference between an entry's time and its time stamp. Clocks differ a little, but the stamp is
# requested immediately, so a larger gap means that the entry's time is false.
_MAX_CLOCK_GAP = timedelta(days=1)

Report = Callable[[str], None]
_SETTINGS = "site_config/county.yaml"


def verify_signatures(
    entries: Sequence[LogEntry], content: bytes, allowed: Path, report: Report = lambda text: None
) -> Iterator[Finding]:
    """Yield a finding for each invalid signature in ``content``; report valid ones to ``report``.

    ``allowed`` is the list of allowed signers; take it from a revision that is trusted.
    """
    by_number = {entry.number: entry for entry in entries}
    signatures, broken = read_signatures(content)
    for line in broken:
        yield Finding.of("log-signature-line", Place(SIGNATURES, line))
    for signature in signatures:
        entry = by_number.get(signature.number)
        if entry is None:
            if signature.number > len(entries):
                yield Finding.of("log-signature-early", Place(SIGNATURES), number=signature.number)
            else:
                yield Finding.of("log-signature-line", Place(SIGNATURES))
            continue
        finding = _signature_finding(entry, signature, allowed)
        if finding is None:
            report(
                _("Entry {number}: signature valid ({signer})").format(
                    number=entry.number, signer=signature.signer
                )
            )
        else:
            yield finding


def _signature_finding(entry: LogEntry, signature: LogSignature, allowed: Path) -> Finding | None:
    place = Place(SIGNATURES)
    details = {"number": entry.number, "signer": signature.signer}
    if signature.digest != entry.digest:
        problem = _("The content does not match the signature; it was changed after signing")
        return Finding.of("log-signature-broken", place, problem=problem, **details)
    line = entry.line()
    signed = signature.signature.encode()
    verdict = verify_signature(line, signed, signature.signer, allowed, NAMESPACE)
    if verdict.holds:
        return None
    if verdict.is_stranger:
        return Finding.of("log-signature-unknown", place, **details)
    if verdict.is_expired:
        verdict = verify_signature(line, signed, signature.signer, allowed, NAMESPACE, entry.moment)
        if verdict.holds:
            return Finding.of("log-signature-expired", place, **details)
    return Finding.of("log-signature-broken", place, problem=verdict.problem, **details)


def unsigned_newest(entries: Sequence[LogEntry], content: bytes, display_path: str) -> Iterator[Finding]:
    """Yield a finding if the newest log entry is unsigned."""
    signed = {(signature.number, signature.digest) for signature in read_signatures(content)[0]}
    if entries and (entries[-1].number, entries[-1].digest) not in signed:
        yield Finding.of("log-unsigned", Place(display_path, entries[-1].number))


def verify_timestamps(
    entries: Sequence[LogEntry],
    read: Callable[[str], bytes | None],
    authority: Path,
    report: Report = lambda text: None,
) -> Iterator[Finding]:
    """Yield a finding for each invalid time stamp that ``read`` returns; report valid ones to ``report``.

    ``authority`` is a file with the certificates (PEM) of the trusted time stamp authorities.
    """
    for entry in entries:
        path = timestamp_path(entry.number)
        token = read(path)
        if token is None:
            continue
        verdict = verify_timestamp(token, entry.line(), authority)
        timestamp = read_timestamp(token)
        if timestamp is None or not verdict.holds:
            yield Finding.of("log-stamp-broken", Place(path), number=entry.number, problem=verdict.problem)
        else:
            stamped = timestamp.moment.strftime("%Y-%m-%d %H:%M:%S UTC")
            report(
                _("Entry {number}: timestamp valid ({stamped})").format(number=entry.number, stamped=stamped)
            )
            if abs(timestamp.moment - entry.moment) > _MAX_CLOCK_GAP:
                yield Finding.of("log-stamp-late", Place(path), number=entry.number, stamped=stamped)


def report_purges(
    root: Path, entries: Sequence[LogEntry], report: Callable[[str], None], private: Path | None = None
) -> Iterator[Finding]:
    """Report each erasure in a site's log, and yield a finding for each erasure that is not logged.

    ``root`` is the county's folder, and ``private`` the folder of its lists of persons.
    """
    sentences = {
        LogKind.PURGE: _("Log entry {number}: personal data was purged"),
        LogKind.LISTS_PURGE: _("Log entry {number}: content was purged from the private lists"),
        LogKind.RECEIPT_ERASURE: _("Log entry {number}: a receipt image was erased"),
    }
    for entry in entries:
        if entry.kind in sentences:
            names = (
                author.partition(":")[2] for authors in entry.by.values() for author in authors.split(",")
            )
            signers = [as_aside(name) for name in dict.fromkeys(names) if name]
            message = sentences[entry.kind].format(number=entry.number)
            report(join_texts(" ", (join_texts("", (message, *signers)), *printable(entry.reason).split())))
    logged = {entry.record for entry in entries}
    unlogged = (note.path for note in county_erasures(root, private) if entries and note.digest not in logged)
    for path in dict.fromkeys(unlogged):
        yield Finding.of("purge-unpublished", Place(f"{path.parent.name}/{path.name}"))


def verify_purges(
    root: Path, entries: Sequence[LogEntry], purged: dict[str, frozenset[str] | None]
) -> Iterator[Finding]:
    """Fill ``purged`` with the paths in each purge record, by its digest; None if it cannot be verified.

    Yield a warning for a record whose key has expired since, and for an unsigned record from before the
    county had signers.
    """
    numbers = {entry.record: entry.number for entry in entries if entry.kind == LogKind.PURGE}
    for digest, path in record_digests(root).items():
        # Accept a purge that is not logged yet, because the history is verified before the next publication
        # logs it.
        number = numbers.get(digest, len(entries) + 1)
        purged[digest] = None
        try:
            record = read_purge_record(path)
            verdict = verify_record(path, root / ALLOWED)
            if verdict.is_expired:
                signed_at = datetime.combine(record.day, time.max, UTC)
                verdict = verify_record(path, root / ALLOWED, signed_at)
                if verdict.holds:
                    details = {"number": number, "signer": record.signer}
                    yield Finding.of("log-signature-expired", Place(f"{PURGES}/{path.name}"), **details)
        except SetupError:
            continue
        is_unsigned = is_accepted_unsigned(root, path)
        if is_unsigned:
            yield Finding.of("purge-unsigned", Place(f"{PURGES}/{path.name}"), number=number)
        if verdict.holds or is_unsigned:
            purged[digest] = frozenset((*record.paths, *record.removed))


def predates_signing(root: Path) -> bool:
    """Return whether the log below ``root`` was last committed while its signatures were optional."""
    commit = git_output(root, "rev-list", "--max-count=1", "HEAD", "--", LOG)
    is_committed = bool(commit) and git_output(root, "status", "--porcelain", "--", LOG) == ""
    text = git_output(root, "cat-file", "blob", f"{commit}:./{_SETTINGS}") if is_committed else None
    try:
        return text is not None and not is_required(section_of(_SETTINGS, text), "log_signatures")
    except SetupError:
        return False

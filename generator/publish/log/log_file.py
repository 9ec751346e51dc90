"""The county's publication log on disk: reading, appending, signing, time-stamping and committing it.

The log is append-only: one line per publication, rollback or erasure, each with the hash of the line before.
A "record" here is a data file, or the file that documents a purge (a rewrite of git history).
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from pathlib import Path
from typing import NamedTuple

from generator.compare.versions.county_erasures import ErasureNote, county_erasures
from generator.core.config.county_language import county_language
from generator.core.config.staff_language import staff_language
from generator.core.git.init_repository import author_options
from generator.core.git.proved_authors import KEY, UNKNOWN, Push, authors_by_path, logged_name
from generator.core.git.queries import resolve_commit
from generator.core.git.remote.remote_sync import remote_of, upstream_branch, with_prompts
from generator.core.git.run_git import git_failure, git_output, git_text, try_git
from generator.core.git.ssh_signatures import Signer
from generator.core.language import WordedError, _
from generator.core.language.languages import ENGLISH
from generator.core.system.atomic_write import remove_leftovers, write_atomic
from generator.core.values.finding import HaltError, SetupError
from generator.core.values.log_signatures import NAME as SIGNATURES
from generator.core.values.log_signatures import NAMESPACE, LogSignature, without_later
from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import (
    ERASURES,
    PURGES,
    START,
    TIMESTAMPS,
    LogEntry,
    LogKind,
    is_append_only,
    read_log,
    record_changes,
    state_after,
    timestamp_path,
)
from generator.core.values.publication_log import NAME as LOG
from generator.privacy.purge.purge_record import ALLOWED, read_purge_record, verify_record
from generator.read.registers.receipt_store import ERASED, erasure_reasons

_QUERY = "application/timestamp-query"
_SECONDS = 20
_LARGEST = 1 << 20
# A git pathspec for the log, its signatures and its time stamps.
_FILES = f"{LOG.partition('.')[0]}*"
SKIP_CI = "[skip ci]"
# Distinguishes our commits of the log from those made by hand. Up to 0.4.0, only ``SKIP_CI`` did.
ENTRY_TRAILER = "Log-Entry: "
_TRIES = 5
# Precedes the "seal" in a commit message: the value against which a restored build cache is verified.
_SEAL = "\nCache: "


class TimestampError(WordedError):
    """A time stamp authority was unreachable or gave no valid answer; the message is for the operator."""


class LogFile(NamedTuple):
    """A publication log as bytes and as parsed entries, with their signatures and time stamps."""

    log: bytes = b""
    signatures: bytes = b""
    timestamps: tuple[tuple[str, bytes], ...] = ()
    entries: tuple[LogEntry, ...] = ()

    @property
    def last_purge(self) -> int:
        """Return the number of the last log entry that records an erasure of any kind; 0 if there is none."""
        return max((entry.number for entry in self.entries if entry.kind in ERASURES), default=0)

    def is_ahead_of(self, moment: datetime) -> bool:
        """Return whether the newest entry is later than ``moment``, which reveals a wrong clock."""
        return bool(self.entries) and self.entries[-1].moment > moment

    def digest_of(self, number: int) -> str:
        """Return the SHA-256 of log entry ``number``, taking it from the next entry if there is one."""
        if number < len(self.entries):
            return self.entries[number].before
        if not number:
            return START
        last_line = self.log[self.log.rfind(b"\n", 0, -1) + 1 : -1]
        return hashlib.sha256(last_line).hexdigest()

    def entry_for(self, manifest: Manifest, records: Mapping[str, str], moment: datetime) -> LogEntry:
        """Return the next log entry, which publishes the site of ``manifest`` with these record digests."""
        return LogEntry(
            number=len(self.entries) + 1,
            before=self.digest_of(len(self.entries)),
            kind=LogKind.PUBLICATION,
            moment=moment,
            as_of=date.fromisoformat(manifest.facts["as_of"]),
            engine=manifest.facts["engine"],
            site=manifest.root,
            changes=record_changes(state_after(self.entries), records),
        )

    def with_lines(self, entries: Iterable[LogEntry]) -> LogFile:
        """Return the log with ``entries`` appended."""
        added = tuple(entries)
        log = b"".join((self.log, *(entry.line() + b"\n" for entry in added)))
        return self._replace(log=log, entries=(*self.entries, *added))

    def signed(self, entry: LogEntry, signer: Signer | None) -> LogFile:
        """Return a copy of the log with a signature for ``entry``, or this log if ``signer`` is None.

        Raises SetupError if signing fails.
        """
        if signer is None:
            return self
        signature = signer.sign(entry.line(), NAMESPACE).decode("ascii")
        line = LogSignature(entry.number, entry.digest, signer.name, signature).line()
        return self._replace(signatures=self.signatures + line + b"\n")

    def timestamped(self, entry: LogEntry, tsa_url: str) -> tuple[LogFile, str]:
        """Return the log with a time stamp from ``tsa_url``, or unchanged with the reason for the failure.

        A failing authority never stops a publication. The reason is "" on success, and also if ``tsa_url`` is
        empty, in which case no time stamp is requested.
        """
        if not tsa_url:
            return self, ""
        try:
            token = request_timestamp(entry.line(), tsa_url)
        except TimestampError as error:
            return self, str(error)
        return self._replace(timestamps=(*self.timestamps, (timestamp_path(entry.number), token))), ""

    def write(self, root: Path) -> None:
        """Write the changed files below ``root``, each atomically, the log last.

        Temporary files that a killed process left are removed.
        """
        for folder, names in ((root, LOG), (root, SIGNATURES), (root / TIMESTAMPS, "*.tsr")):
            remove_leftovers(folder, names)
        files = [*self.timestamps, (SIGNATURES, self.signatures), (LOG, self.log)]
        for path, content in files:
            if content and not _has_content(root / path, content):
                write_atomic(root / path, content)


def open_log(root: Path, served: Path | None) -> LogFile:
    """Return the log of the county at ``root``, or the log in ``served`` where that one is longer.

    If a publisher was killed after switching releases, the live site has a log entry that the repository
    lacks. That entry was public, so it is kept. Raises SetupError if neither log extends the other, or if the
    log is broken.
    """
    local = log_files_in(root)
    published = log_files_in(served) if served is not None else LogFile()
    # This also covers a served log that was truncated in the middle of an entry: the repository has it whole.
    if local.log.startswith(published.log):
        return _parse(local)
    if is_append_only(local.log, published.log):
        return _parse(published)
    raise SetupError(
        _(
            "the live site's log and the repository's log have diverged, so no entry can be added. "
            "Fetch the latest log with git pull; "
            "if that does not help, run cunwu verify {folder} to see where they diverge"
        ).format(folder=served),
        file=LOG,
    )


def purge_lines(
    root: Path,
    log: LogFile,
    moment: datetime,
    manifest: Manifest,
    private: Path | None = None,
    served: str = "",
    pushes: Sequence[Push] = (),
) -> Iterator[LogEntry]:
    """Yield a log entry for each erasure that is not logged yet, to explain why data has disappeared.

    ``private`` is the folder of the lists of persons. The author of a receipt's erasure is read from the
    commits after ``served``.
    """
    logged = {entry.record for entry in log.entries}
    notes = [note for note in county_erasures(root, private) if note.digest not in logged]
    if not notes:
        return
    # The entry of an erasure changes no file, and repeats the hash of the last published site.
    blank = log.entry_for(manifest, state_after(log.entries), moment)
    blank = replace(blank, site=log.entries[-1].site if log.entries else START)
    authors = authors_by_path(root, served, manifest.facts.get("commit", ""), pushes).get(ERASED, set())
    by = {ERASED: ",".join(sorted(authors, reverse=True))} if authors - {UNKNOWN} else {}
    reasons = erasure_reasons(root)
    for note in notes:
        entry = replace(blank, kind=note.kind, record=note.digest)
        if note.kind == LogKind.RECEIPT_ERASURE:
            entry = replace(entry, by=by, reason=reasons[note.digest])
        else:
            entry = _with_signer_and_reason(entry, root, note)
        yield entry
        blank = replace(blank, number=entry.number + 1, before=entry.digest)


def _with_signer_and_reason(entry: LogEntry, root: Path, note: ErasureNote) -> LogEntry:
    """Return a purge's log entry with its reason, and with its signer if the signature is valid.

    The reason for a purge of lists of persons is left out if it contains personal data. ``entry`` is returned
    unchanged if the purge's record cannot be read.
    """
    from generator.privacy.scan.scan_message import scan_message

    try:
        record = read_purge_record(note.path)
        verdict = verify_record(note.path, root / ALLOWED)
    except SetupError:
        return entry
    by = {f"{PURGES}/{note.path.name}": f"{KEY}{logged_name(record.signer)}"} if verdict.holds else {}
    colon = ": " if staff_language(root) == ENGLISH else "："
    reason = f"{record.role}{colon}{record.reason}"
    # Scan the reason for personal data here: no git hook scans the private repository, and nothing can ever
    # be removed from the log.
    is_personal = note.kind == LogKind.LISTS_PURGE and any(leak.is_error for leak in scan_message(reason))
    return replace(entry, by=by, reason="" if is_personal else reason)


def _parse(stored: LogFile) -> LogFile:
    entries, faults = read_log(stored.log)
    if faults:
        raise SetupError(
            _(
                "The publication log has a broken chain and cannot be continued. "
                "First run cunwu verify to see which line is at fault"
            ),
            file=LOG,
        )
    # A killed publisher may have signed and time-stamped an entry that it never wrote. The next entry gets
    # that number and would not match, so drop such signatures and time stamps.
    timestamps = {timestamp_path(entry.number) for entry in entries}
    return stored._replace(
        entries=tuple(entries),
        signatures=without_later(stored.signatures, len(entries)),
        timestamps=tuple(timestamp for timestamp in stored.timestamps if timestamp[0] in timestamps),
    )


def log_files_in(folder: Path) -> LogFile:
    """Return the log, signatures and time stamps in ``folder``, unparsed."""
    timestamps = tuple(
        (path.relative_to(folder).as_posix(), path.read_bytes())
        for path in sorted((folder / TIMESTAMPS).glob("*.tsr"))
    )
    return LogFile(_bytes_at(folder / LOG), _bytes_at(folder / SIGNATURES), timestamps)


def _has_content(path: Path, content: bytes) -> bool:
    return path.is_file() and path.stat().st_size == len(content) and path.read_bytes() == content


def _bytes_at(path: Path) -> bytes:
    return path.read_bytes() if path.is_file() else b""


def request_timestamp(line: bytes, address: str) -> bytes:
    """Request a time stamp for a log entry's bytes from the authority at ``address``; return the token.

    Every failure raises TimestampError, so that the caller can publish without a time stamp.
    """
    import urllib.parse

    from generator.publish.http_client import http_request
    from generator.publish.log.rfc3161 import query_for, read_timestamp

    if urllib.parse.urlsplit(address).scheme not in ("http", "https"):
        raise TimestampError(_("The address of a timestamp authority should begin with http:// or https://"))
    try:
        headers = {"Content-Type": _QUERY}
        token = http_request(address, query_for(line), headers, seconds=_SECONDS, largest=_LARGEST).content
        timestamp = read_timestamp(token)
    except SetupError as error:
        raise TimestampError(str(error)) from None
    except (OSError, ValueError) as error:
        raise TimestampError(
            _("Cannot connect to {address}: {problem}").format(address=address, problem=error)
        ) from None
    if timestamp is None:
        raise TimestampError(_("{address} gave no timestamp").format(address=address))
    if timestamp.digest != hashlib.sha256(line).hexdigest():
        raise TimestampError(_("The timestamp from {address} is not for this entry").format(address=address))
    return token


def commit_log(root: Path, number: int, tell: Callable[[str], None] = lambda _told: None) -> bool:
    """Commit the log up to entry ``number`` and push it; return False if the push fails.

    Raises SetupError if git cannot commit, or on a draft branch that tracks the main branch.

    Without a current branch or a remote, nothing is pushed and the result is True.
    """
    branch = git_output(root, "symbolic-ref", "--quiet", "HEAD")
    remote = remote_of(root, branch) if branch else None
    if branch is None or remote is None:
        commit_lines(root, number)
        return True
    # If the remote is unreachable, the commit may later be pushed with records, and must not skip CI then.
    is_reached = try_git(root, "fetch", "--quiet", "--", remote, extra=with_prompts()).returncode == 0
    commit_lines(root, number, mark=skip_mark(root) if is_reached else "")
    upstream = upstream_branch(root, branch)
    require_own_commits(root, remote, upstream)
    try:
        tell(push_lines(root, remote, upstream))
    except HaltError:
        return False
    return True


def committed_seal(root: Path) -> tuple[str, str]:
    """Return the cache's seal from the log's last commit message, and the root hash of the last site.

    The seal is what a restored build cache is verified against. Both values are "" if there is no seal.
    """
    seal = (git_output(root, "log", "-1", "--format=%B", "--", _FILES) or "").partition(_SEAL)[2].strip()
    entries = read_log(log_files_in(root).log)[0] if seal else []
    return (seal, entries[-1].site) if entries else ("", "")


def skip_mark(root: Path) -> str:
    """Return the ending of a subject that keeps a code host from running its pipeline for our own commit.

    The mark stops the run of the whole push, so it is "" if other commits are still to be pushed.
    """
    unsent = git_output(root, "rev-list", "--max-count=1", "HEAD", "--not", "--remotes")
    return f" {SKIP_CI}" if unsent == "" else ""


def commit_lines(
    root: Path, number: int, seal: str = "", trailers: Mapping[str, str] | None = None, *, mark: str = ""
) -> None:
    """Commit only the log's files, with the build cache's ``seal`` in the message; raises SetupError.

    ``number`` is the number of the newest log entry, and ``mark`` ends the subject.
    """
    git_text(root, "add", "--", _FILES)
    if try_git(root, "diff", "--cached", "--quiet", "--", _FILES).returncode:
        body = "".join(f"\n{name}: {value}" for name, value in (trailers or {}).items() if value)
        with county_language(root):
            subject = _("Register publication {number}").format(number=number)
        message = f"{subject}{mark}\n\n{ENTRY_TRAILER}{number}{body}{seal and _SEAL + seal}"
        author = author_options(root, _("Publishing"))
        commit = ("commit", "--quiet", "--message", message, "--", _FILES)
        git_text(root, *author, *commit)


def is_main_checkout(root: Path, remote: str, upstream: str) -> bool:
    """Return whether HEAD is the branch ``upstream``, or is detached and has no records that it lacks."""
    branch = git_output(root, "symbolic-ref", "--quiet", "HEAD")
    if branch == upstream:
        return True
    if branch is not None:
        # The local branch may have a different name from the remote branch that it tracks.
        return not resolve_commit(root, upstream) and upstream_branch(root, branch) == upstream
    # A CI pipeline has a detached HEAD. Its commits beyond the branch may change only the log.
    remote_ref = f"refs/remotes/{remote}/{upstream.removeprefix('refs/heads/')}"
    tips = [f"^{tip}" for tip in (upstream, remote_ref) if resolve_commit(root, tip)]
    all_but_log = (":/", f":!{_FILES}")
    return not git_text(root, "rev-list", "--full-history", "HEAD", *tips, "--", *all_but_log)


def require_own_commits(root: Path, remote: str, upstream: str) -> None:
    """Raise HaltError if pushing the log could also push another branch's commits to ``upstream``."""
    if not is_main_checkout(root, remote, upstream):
        problem = _(
            "This is not the branch {branch}, so nothing was pushed to {remote}. "
            "If this was a trial, drop the commit that records the publication log before merging; "
            "to publish, merge into {branch} first and run it there"
        )
        raise HaltError(problem.format(branch=upstream.removeprefix("refs/heads/"), remote=remote))


def push_lines(root: Path, remote: str, upstream: str) -> str:
    """Push the log's commit, rebasing if others arrived meanwhile, and return a message for the user.

    Raises HaltError.
    """
    # The server's hook must not publish again for this commit.
    environment = with_prompts() | {"CUNWU_PUBLISHING": "1"}
    for _try in range(_TRIES):
        push = try_git(root, "push", "--quiet", remote, f"HEAD:{upstream}", extra=environment)
        if not push.returncode:
            message = _(
                "The commits here and the publication log were pushed to the branch {branch} of {remote}"
            )
            return message.format(remote=remote, branch=upstream.removeprefix("refs/heads/"))
        pull = ("pull", "--quiet", "--rebase", "--autostash", remote, upstream)
        if try_git(root, *author_options(root, _("Publishing")), *pull, extra=with_prompts()).returncode:
            try_git(root, "rebase", "--abort")
            break
    raise HaltError(git_failure(push.returncode, push.stderr).problem)

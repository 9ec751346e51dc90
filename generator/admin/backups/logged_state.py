"""Reads from the publication log what was last published, to detect a stale backup.

The log stores "aspects" for each page: its state, totals and digests. The "set-up" is the county's
configuration. A list of persons is "unsealed" while it has no commitment (a salted hash of its rows).
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from generator.core.git.cat_file import BlobReader
from generator.core.git.file_versions import committed_names
from generator.core.git.run_git import git_lines, git_output, try_git
from generator.core.language import N_, _, join_clauses, translate_message
from generator.core.values.publication_log import CHINA, SET_UP, SET_UP_PATHS, LogEntry, LogKind
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.shown_records import VILLAGE, ShownState, read_aspects
from generator.publish.verify.publication_proof import logged_aspects
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, possible_paths, search_keys

# The aspects that all villages share: what they are made from, and their title in messages.
_ASPECTS = {
    "settings": (
        ("site_config/county.yaml",),
        N_("Names, phone numbers, menus and the like in site_config/county.yaml"),
    ),
    "setup": (SET_UP_PATHS, N_("Items, rules or theme (schemas, site_config, mkdocs.yml)")),
}


def outdated_parts(repository: Path, entries: Sequence[LogEntry], last_line: int) -> Iterator[str]:
    """Yield what was published after the repository's ``last_line`` and is older in the repository."""
    last_commit = ("log", "-1", "--format=%H")
    base = git_output(repository, *last_commit, "HEAD", "--", LOG)
    if not base:
        return
    # These commits were pushed no earlier than the repository's last log entry, so a published version that
    # is in none of them must be newer.
    commits = [*git_lines(repository, "rev-list", f"{base}..HEAD"), base]
    last: dict[str, LogEntry] = {}
    for entry in entries[last_line:]:
        if entry.kind == LogKind.PURGE:
            last.clear()  # a purge may have rewritten the records published before it
        elif entry.kind != LogKind.ROLLBACK:
            last |= dict.fromkeys(entry.changes, entry)
    with BlobReader(repository, most=None) as reader:
        for path, entry in sorted(last.items()):
            names = committed_names(repository, path, search_keys if entry.changes[path] else possible_paths)
            if not any(_holds(reader, commit, names, entry.changes[path]) for commit in commits):
                yield _with_log_line(path, entry, path)
    for name, entry in _changed_aspects(entries[:last_line], entries):
        paths, title = _ASPECTS[name]
        unchanged = try_git(repository, "diff", "--quiet", base, "HEAD", "--", *paths).returncode == 0
        if unchanged:
            yield _with_log_line(translate_message(title), entry, SET_UP)


def changed_set_up(former: Sequence[LogEntry], entries: Sequence[LogEntry]) -> list[str]:
    """Describe the configuration that differs between the log ``entries`` and its prefix ``former``."""
    aspects = _last_aspects(former)
    changed = (name for name, _entry in _changed_aspects(former, entries))
    return [
        _with_log_line(translate_message(_ASPECTS[name][1]), aspects[name][1], SET_UP) for name in changed
    ]


def _holds(reader: BlobReader, commit: str, names: Sequence[str], digest: str | None) -> bool:
    if digest is not None:
        names = [*names, f"{names[0].rpartition('.')[0]}{COMMITMENT_SUFFIX}"]
    contents = (reader.read(f"{commit}:{name}") for name in names)
    digests = [hashlib.sha256(content).hexdigest() for content in contents if content is not None]
    return digest in digests if digest else not digests


def _changed_aspects(former: Sequence[LogEntry], entries: Sequence[LogEntry]) -> list[tuple[str, LogEntry]]:
    before = _last_aspects(former)
    now = _last_aspects(entries)
    return [(name, entry) for name, (value, entry) in now.items() if before.get(name, (value,))[0] != value]


def _last_aspects(entries: Sequence[LogEntry]) -> dict[str, tuple[str, LogEntry]]:
    """Return the last published value of each shared aspect, and the line that brought it."""
    last: dict[str, tuple[str, LogEntry]] = {}
    for entry in entries:
        text = next(filter(None, (records.get(VILLAGE) for records in entry.shown.values())), "")
        if entry.kind == LogKind.ROLLBACK:
            continue
        for name, value in read_aspects(text).items():
            if name in _ASPECTS and (name not in last or last[name][0] != value):
                last[name] = value, entry
    return last


def _with_log_line(subject: str, entry: LogEntry, key: str) -> str:
    pushers = [name.partition(":")[2] for name in entry.by.get(key, "").split(",") if ":" in name]
    when = join_clauses((f"{entry.moment.astimezone(CHINA):%Y-%m-%d %H:%M}", *pushers))
    return _("{what}: log entry {number} ({when})").format(what=subject, number=entry.number, when=when)


def unproved_lists(entries: Sequence[LogEntry], saved: int | None) -> list[str]:
    """Return the lists whose restored rows may be older than those last shown, and that have no commitment.

    With them come all records that were taken off the site after the backup, which still holds them.
    ``saved`` is the number of lines that the log had at the backup, None where the lists are a clone's.
    The log has no digest of the names in an unsealed list, so any later line may have corrected one.
    """
    if saved is not None and saved >= len(entries):
        return []
    before = _lists_after(entries[:saved])
    last = _lists_after(entries)
    lists = (*before.items(), *last.items())
    unsealed = {name for name, aspects in lists if "unsealed" in aspects}
    now = logged_aspects(entries)
    # Gone from the site since the backup, or newly held back or missing.
    withdrawn = {
        name.removesuffix(COMMITMENT_SUFFIX)
        for name, aspects in logged_aspects(entries[:saved]).items()
        if name not in now
        or now[name].get("state") in {ShownState.HELD, ShownState.MISSING} - {aspects.get("state")}
    }
    return sorted(unsealed | withdrawn)


def changed_lists(former: Sequence[LogEntry], entries: Sequence[LogEntry]) -> list[str]:
    """Return the lists that are missing, have reappeared, or have other figures since the log ``former``."""
    before = _lists_after(former)
    now = _lists_after(entries)
    ever_shown = {name for entry in former for name in _lists_after([entry])}
    gone = (
        name
        for name, aspects in before.items()
        if name not in now and aspects.get("state") != ShownState.CLOSED
    )
    changed = (name for name in now.keys() & ever_shown if _figures(before.get(name)) != _figures(now[name]))
    return sorted({*gone, *changed})


def _figures(aspects: Mapping[str, str] | None) -> tuple[str | None, ...]:
    return () if aspects is None else (aspects.get("money"), aspects.get("cells"))


def _lists_after(entries: Sequence[LogEntry]) -> dict[str, dict[str, str]]:
    records = logged_aspects(entries).items()
    return {
        name.removesuffix(COMMITMENT_SUFFIX): aspects
        for name, aspects in records
        if name.endswith(COMMITMENT_SUFFIX)
    }

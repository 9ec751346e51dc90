"""Asks the public log which files and settings were last shown, which a restore may bring back too old."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from pathlib import Path

from generator._internal.git.cat_file import BlobReader
from generator._internal.git.run_git import git_lines, git_output, try_git
from generator._internal.messages import N_, _
from generator._internal.model.publication_log import CHINA, SET_UP, SET_UP_PATHS, LogEntry, LogKind
from generator._internal.model.publication_log import NAME as LOG
from generator._internal.model.shown_records import VILLAGE, read_aspects
from generator._internal.records.source_file import SEAL_SUFFIX

# The aspects that all villages share: what they are made from, and how that is told.
_ASPECTS = {
    "settings": (("site_config/county.yaml",), N_("site_config/county.yaml 里的名称、电话、栏目等")),
    "setup": (SET_UP_PATHS, N_("公开项目、规则或外观（schemas、site_config、mkdocs.yml）")),
}


def outdated_parts(repository: Path, entries: Sequence[LogEntry], own: int) -> Iterator[str]:
    """Yield what was published after line ``own``, the repository's last, and is older in the repository."""
    base = git_output(repository, "log", "-1", "--format=%H", "HEAD", "--", LOG)
    if not base:
        return
    # Whatever is in one of these was pushed no earlier than that line, so what followed it is newer still.
    commits = [*git_lines(repository, "rev-list", f"{base}..HEAD"), base]
    last: dict[str, LogEntry] = {}
    for entry in entries[own:]:
        if entry.kind == LogKind.PURGE:
            last.clear()  # it may have rewritten them
        elif entry.kind != LogKind.ROLLBACK:
            last |= dict.fromkeys(entry.changes, entry)
    with BlobReader(repository, most=None) as reader:
        for path, entry in sorted(last.items()):
            if not any(_holds(reader, commit, path, entry.changes[path]) for commit in commits):
                yield _told(path, entry, path)
    for name, entry in _changed_aspects(entries[:own], entries):
        paths, title = _ASPECTS[name]
        if try_git(repository, "diff", "--quiet", base, "HEAD", "--", *paths).returncode == 0:
            yield _told(_(title), entry, SET_UP)


def changed_set_up(former: Sequence[LogEntry], entries: Sequence[LogEntry]) -> list[str]:
    """Return the parts of the set-up that ``entries`` leave otherwise than ``former``, their beginning."""
    shown = _last_aspects(former)
    changed = (name for name, _entry in _changed_aspects(former, entries))
    return [_told(_(_ASPECTS[name][1]), shown[name][1], SET_UP) for name in changed]


def _holds(reader: BlobReader, commit: str, path: str, digest: str | None) -> bool:
    content = reader.read(f"{commit}:{path}")
    if content is None and digest is not None:
        content = reader.read(f"{commit}:{path.rpartition('.')[0]}{SEAL_SUFFIX}")
    return digest == (None if content is None else hashlib.sha256(content).hexdigest())


def _changed_aspects(former: Sequence[LogEntry], entries: Sequence[LogEntry]) -> list[tuple[str, LogEntry]]:
    before, now = _last_aspects(former), _last_aspects(entries)
    return [(name, entry) for name, (value, entry) in now.items() if before.get(name, (value,))[0] != value]


def _last_aspects(entries: Sequence[LogEntry]) -> dict[str, tuple[str, LogEntry]]:
    """Return the last published value of each shared aspect, and the line that brought it."""
    last: dict[str, tuple[str, LogEntry]] = {}
    for entry in entries:
        text = next(filter(None, (records.get(VILLAGE) for records in entry.shown.values())), "")
        for name, value in read_aspects(text).items() if entry.kind != LogKind.ROLLBACK else ():
            if name in _ASPECTS and (name not in last or last[name][0] != value):
                last[name] = value, entry
    return last


def _told(what: str, entry: LogEntry, key: str) -> str:
    pushers = [name.partition(":")[2] for name in entry.by.get(key, "").split(",") if ":" in name]
    when = "，".join((f"{entry.moment.astimezone(CHINA):%Y-%m-%d %H:%M}", *pushers))
    return _("{what}：日志第 {number} 条（{when}）").format(what=what, number=entry.number, when=when)

"""What became of a push, and the status line in which a server tells it.

Git passes on the output of a server's hook, but not its exit code.
"""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum

from generator._internal.git.remote.receipt_refs import PUBLISHING_HOOK

STATUS = "cunwu-status: "
# Follows the outcome where the backups that hold what was just erased could not be replaced.
NOT_BACKED_UP = f"{STATUS}not-backed-up"


class Outcome(StrEnum):
    """The end of a publication; clones of other versions read these values."""

    PUBLISHED = "published"
    UNCHANGED = "unchanged"  # nothing is new, or a rollback stays in force
    KEPT = "kept"  # served, but some villages keep their former pages
    UNVERIFIED = "unverified"  # served, but a step after the switch failed
    UNLOGGED = "unlogged"  # served, but the main branch lacks the log's new line
    NOT_PUBLISHED = "not-published"
    NOT_JUDGED = "not-judged"  # the guard could not finish, so the push was not taken
    STARTED = "started"  # if nothing follows, the publication was cut off

    @property
    def line(self) -> str:
        """Return the status line."""
        return f"{STATUS}{self}"

    @property
    def is_served(self) -> bool:
        """Return whether the publication is known to have reached the site."""
        return self not in (Outcome.NOT_PUBLISHED, Outcome.NOT_JUDGED, Outcome.STARTED)


_BY_LINE = {outcome.line: outcome for outcome in Outcome}
# How the lines of a server without status lines begin; the first that is found decides.
FORMER_SENTENCES = {
    "程序自己出了错，没有检查完": Outcome.NOT_JUDGED,
    "个人信息检查没有做完": Outcome.NOT_JUDGED,
    "没有发布，网站保持原样：已经发布": Outcome.UNLOGGED,
    "没有发布，网站保持原样": Outcome.NOT_PUBLISHED,
    "已经发布，但公开日志": Outcome.UNLOGGED,
    "已经发布，但有的网页还是以前的样子": Outcome.KEPT,
    "== 登记": Outcome.PUBLISHED,
    "== 生成": Outcome.STARTED,
}
FORMER_NOT_BACKED_UP = "没有备份好："


def read_outcome(output: Iterable[str]) -> Outcome | None:
    """Return the last outcome in the lines of a push; None if the remote told none, as code hosts do."""
    lines = [line.removeprefix("remote:").strip() for line in output]
    for line in reversed(lines):
        if line in _BY_LINE:
            return _BY_LINE[line]
    for sentence, outcome in FORMER_SENTENCES.items():
        if any(line.startswith(sentence) for line in lines):
            return outcome
    # Git and the shell name a hook that they cannot run.
    return Outcome.NOT_PUBLISHED if any(PUBLISHING_HOOK in line for line in lines) else None


def is_unpublished(output: Iterable[str]) -> bool:
    """Return whether the lines of a push show a publication that failed or was cut off."""
    outcome = read_outcome(output)
    return outcome is not None and not outcome.is_served


def lacks_backup(output: Iterable[str]) -> bool:
    """Return whether the lines of a push show that the server's backup after an erasure failed."""
    lines = (line.removeprefix("remote:").strip() for line in output)
    return any(line.startswith((NOT_BACKED_UP, FORMER_NOT_BACKED_UP)) for line in lines)


def without_status(output: Iterable[str]) -> list[str]:
    """Return the lines of a push that are meant for people: no status, and no heading of a step."""
    return [
        line for line in output if STATUS not in line and not line.removeprefix("remote: ").startswith("== ")
    ]

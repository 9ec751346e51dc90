"""The outcome of a push, and the status line in which a server reports it.

Git passes on the output of a server's hook, but not its exit code.
"""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum

from generator.core.git.remote.receipt_refs import PUBLISHING_HOOK

STATUS = "cunwu-status: "
# This line follows the outcome if backups that contain newly erased data could not be replaced.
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


def read_outcome(output: Iterable[str]) -> Outcome | None:
    """Return the last outcome in the output of a push; None if there is none, as with code hosts."""
    lines = [line.removeprefix("remote:").strip() for line in output]
    for line in reversed(lines):
        if line in _BY_LINE:
            return _BY_LINE[line]
    # Git and the shell name a hook that they cannot run.
    return Outcome.NOT_PUBLISHED if any(PUBLISHING_HOOK in line for line in lines) else None


def is_unpublished(output: Iterable[str]) -> bool:
    """Return whether the lines of a push show a publication that failed or was cut off."""
    outcome = read_outcome(output)
    return outcome is not None and not outcome.is_served


def lacks_backup(output: Iterable[str]) -> bool:
    """Return whether the lines of a push show that the server's backup after an erasure failed."""
    lines = (line.removeprefix("remote:").strip() for line in output)
    return any(line.startswith(NOT_BACKED_UP) for line in lines)


def without_status(output: Iterable[str]) -> list[str]:
    """Return the lines of a push that are meant for people: no status, and no heading of a step."""
    return [
        line for line in output if STATUS not in line and not line.removeprefix("remote: ").startswith("== ")
    ]

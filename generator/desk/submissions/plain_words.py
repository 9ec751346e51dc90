"""Keeps what only a technician can act on out of the messages of the county's desk."""

from __future__ import annotations

import sys

from generator.core.git.repository import GitRefusedError
from generator.core.language import _


def plain_words(error: Exception) -> str:
    """Return the message that the county's desk shows for an error, and log a refusal's technical detail."""
    if not isinstance(error, GitRefusedError) or not error.detail:
        return str(error)
    log_problem(error.detail)
    return error.message or _(
        "That did not work; all that was saved is there. Tell the county's technician; "
        "the reason is in the desk's log."
    )


def log_problem(problem: object) -> None:
    """Write a problem to the desk's log, which the technician reads."""
    try:
        print(problem, file=sys.stderr, flush=True)
    except OSError:
        return  # the log may be on the disk that is full

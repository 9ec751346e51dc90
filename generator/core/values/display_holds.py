"""A pipeline's decision to keep a list's names offline, because no nightly run may be there to remove them.

A decision concerns one posting, which is identified by the list and its registered dates. If a clerk
registers other dates, those dates therefore apply as they are written.

A "pipeline" is the code host's job that publishes the site. An "aspect" is a named value in the publication
log; see ``shown_records``.
"""

from __future__ import annotations

from datetime import date
from enum import StrEnum

# The aspect of a list in the publication log: "FIRST/LAST/DECISION", with the posting's registered dates.
HOLD = "hold"
# Below a county's root: the decisions of the current run, which are not in the publication log yet.
HOLDS_NOTE = "build/list-holds.json"


class Hold(StrEnum):
    """Why a list shows no names, although its registered display period has begun."""

    # The list has never been online, and gets all its days once a nightly run is scheduled.
    WAITING = "waiting"
    # The nightly run may stop before the list's last day. That day does not change.
    PAUSED = "paused"


# A date is the new last day of a list that has waited.
Decision = Hold | date


def posting_key(record: str, first: date | None, last: date | None) -> str:
    """Return the name of a posting; ``record`` is the list's path in the publication log."""
    return f"{record} {first}/{last}"


def hold_aspect(first: date | None, last: date | None, decision: Decision) -> str:
    """Return the value of the aspect ``HOLD``."""
    return f"{first}/{last}/{decision}"


def read_hold_aspect(record: str, aspect: str) -> tuple[str, Decision | None]:
    """Return the name of the posting and the decision in the aspect ``HOLD`` of ``record``."""
    dates, _slash, decision = aspect.rpartition("/")
    return f"{record} {dates}", read_decision(decision)


def read_decision(text: str) -> Decision | None:
    """Return the decision that is written as ``text``, or None if ``text`` is not a decision."""
    try:
        return Hold(text) if text.isalpha() else date.fromisoformat(text)
    except ValueError:
        return None

"""The states that the board shows, and what is known of a record's way to the public page."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from enum import StrEnum
from functools import cache, partial

from generator.core.language import N_, NP_, translate_message
from generator.core.values.village import Village
from generator.desk.stores.record_status import RecordKey, RecordStatus
from generator.desk.stores.served_site import ServedRelease
from generator.desk.submission_service import Submission
from generator.desk.web.app_context import AppContext
from generator.publish.releases.rollback_hold import still_held


class State(StrEnum):
    """Where a table stands, the most pressing first."""

    # The record has an error, or disagrees with another, and awaits a correction.
    HELD = "held"
    TAKEN_BACK = "taken-back"  # an approval that could not be sent to the server
    RETURNED = "returned"
    # The table has changed since it was submitted, so the submission cannot be approved.
    STALE = "stale"
    BARRED = "barred"  # it waits for review, but no longer continues the published ledger
    DRAFT = "draft"
    OVERDUE = "overdue"
    DUE = "due"
    UNSENT = "unsent"
    WAITING = "waiting"
    REFUSED = "refused"  # by the server, which says why
    ROLLED_BACK = "rolled-back"  # the county serves an earlier site until the village changes
    PUBLISHING = "publishing"
    WITHDRAWING = "withdrawing"  # it is no longer on record, but still served
    LIVE = "live"  # the served site proves it
    APPROVED = "approved"  # whether it is public cannot be known here
    FILED = "filed"  # as APPROVED, but the register names no reviewer
    NIL = "nil"
    OLD_DRAFT = "old-draft"  # its table was handed in another way

    @property
    def word(self) -> str:
        """Return the state as the clerk reads it."""
        return translate_message(_LOOKS[self][0])

    @property
    def look(self) -> str:
        """Return its CSS class."""
        return _LOOKS[self][1]

    @property
    def icon(self) -> str:
        """Return the name of its icon."""
        return _LOOKS[self][2]

    @property
    def rank(self) -> int:
        """Return its place in the order of urgency."""
        return _RANKS[self]


# The label, CSS class and icon of each state.
_LOOKS = {
    State.HELD: (N_("Awaiting correction"), "held", "held"),
    State.TAKEN_BACK: (N_("Approval undone"), "overdue", "stop"),
    State.RETURNED: (NP_("to the clerk", "Returned"), "back", "back"),
    State.STALE: (N_("Original has changed"), "back", "ask"),
    State.BARRED: (N_("Balance no longer matches"), "back", "stop"),
    State.DRAFT: (NP_("unfinished", "Draft"), "draft", "draft"),
    State.OVERDUE: (N_("Overdue"), "overdue", "stop"),
    State.DUE: (N_("Not submitted"), "due", "due"),
    State.UNSENT: (N_("Not sent yet"), "back", "up"),
    State.WAITING: (N_("Awaits review"), "review", "clock"),
    State.REFUSED: (N_("The county did not publish"), "overdue", "stop"),
    State.ROLLED_BACK: (N_("Rolled back by the county"), "back", "back"),
    State.PUBLISHING: (N_("Being published"), "review", "up"),
    State.WITHDRAWING: (N_("Being taken down"), "review", "up"),
    State.LIVE: (N_("Published"), "live", "done"),
    State.APPROVED: (N_("Approved"), "live", "tick"),
    State.FILED: (N_("On record"), "none", "tick"),
    State.NIL: (N_("Nothing this period"), "none", "none"),
    State.OLD_DRAFT: (N_("Old draft"), "none", "draft"),
}
_RANKS = {state: rank for rank, state in enumerate(State)}
# The states in which a record may be announced to the villagers.
SHAREABLE = (State.LIVE, State.APPROVED, State.FILED)


@dataclass(frozen=True, slots=True)
class KnownPublication:
    """What this desk knows of the public site.

    ``release`` is None without a readable site folder. ``unsent`` are the commits that the desk of one PC has
    not sent, and ``refusal`` is why the server did not publish the last push. ``rolled_back`` returns the
    folders of the villages that a rollback holds.
    """

    release: ServedRelease | None
    unsent: frozenset[str]
    refusal: str
    rolled_back: Callable[[], set[str]] = set

    @classmethod
    def at(cls, context: AppContext, *, has_submissions: bool = True) -> KnownPublication:
        """Return what is known now."""
        if context.county_desk is not None:
            release = context.served.release(context.county_desk.site)
            return cls(
                release, frozenset(), context.office.sync.problem(), cache(partial(_rolled_back, context))
            )
        unsent = context.office.sync.unsent() if has_submissions else None
        return cls(None, unsent or frozenset(), context.office.sync.unpublished())

    def state_of_contacts(self, village: Village, submission: Submission) -> State:
        """Return the state of the phone numbers that an approved submission gave to ``village``."""
        if submission.commit in self.unsent:
            return State.UNSENT
        if self.release is None:
            return State.APPROVED
        if self.release.shows_contacts(village):
            return State.LIVE
        return self._not_shown(village)

    def state_of(self, village: Village, record: RecordStatus, submission: Submission | None) -> State:
        """Return the state of something on record; ``submission`` is the one that brought it, if known."""
        if record.error:
            return State.HELD
        if submission is not None and submission.commit in self.unsent:
            return State.UNSENT
        if self.release is None:
            return State.APPROVED if record.line is not None else State.FILED
        if self.release.shows(village, record):
            return State.LIVE
        return self._not_shown(village)

    def is_kept_online(self, village: Village, record: RecordStatus) -> bool:
        """Return whether the site is known to go on showing a record that has an error."""
        if self.release is None or record.is_held_back:
            return False
        return self.release.has_any(village, (record.item.name, record.stem))

    def state_of_absent(self, village: Village, key: RecordKey) -> State | None:
        """Return why the site still shows a record that should be gone; None if it is not known to."""
        if self.release is None or not self.release.has_any(village, key):
            return None
        return self._not_shown(village, State.WITHDRAWING)

    def _not_shown(self, village: Village, on_its_way: State = State.PUBLISHING) -> State:
        if village.folder in self.rolled_back():
            return State.ROLLED_BACK
        return State.REFUSED if self.refusal else on_its_way


def _rolled_back(context: AppContext) -> set[str]:
    site = context.county_desk.site if context.county_desk else None
    snapshot = context.snapshot()
    folders = [village.folder for village in snapshot.county.villages]
    return still_held(snapshot.config, site, folders) if site else set()

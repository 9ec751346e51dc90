"""What the county's desk remembers about publishing, and the messages that explain it to users."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from datetime import date, timedelta
from pathlib import Path

from generator.core.language import N_, _, translate_message
from generator.core.system.atomic_write import write_atomic
from generator.desk.submissions.submission import Submission, SubmissionStatus

_FILE = "publisher.json"
_DAYS_TOLD = 7
# Why a commit was taken back.
CONFLICT = "conflict"  # a table changed on the server
REFUSED = "refused"  # the server refused the commit
ERASED = "erased"  # personal data were erased on the server
LATER = "later"  # the commit came after another that was taken back
_REVIEW_AGAIN = {
    CONFLICT: N_(
        "The county changed this table just as it was approved, so it is not public; both versions are kept. "
        "Send it back, so that its author can compare them and submit it again."
    ),
    REFUSED: N_(
        "It was approved, but the county's check before publication refused it, so it is not public. "
        "Tell the county's technician, then review it again."
    ),
    ERASED: N_(
        "The county erased some personal data just as this was approved, so it was not published. "
        "Please approve it again."
    ),
    LATER: N_(
        "One that was approved just before this did not go through, so this is not public either. "
        "It is unchanged; please approve it again."
    ),
}


@dataclass(slots=True)
class PublisherState:
    """The part of the publisher's state that survives a restart."""

    # True from just before records are sent until the server has published them.
    is_owed: bool = False
    # Whether the server reported that it did not publish.
    has_failed: bool = False
    # Why an approval was taken back, by the name of its submission.
    handed_back: dict[str, str] = field(default_factory=dict)
    # The submissions whose revert was taken back.
    still_public: list[str] = field(default_factory=list)
    # The last date on which any other commit was taken back.
    lost_on: str = ""
    # True from a purge until the clones have deleted the submissions that it emptied.
    owes_pruning: bool = False

    @classmethod
    def load(cls, home_folder: Path) -> PublisherState:
        """Return the stored state, or that of a new desk."""
        with suppress(OSError, ValueError, TypeError):
            return cls(**json.loads((home_folder / _FILE).read_bytes()))
        return cls()

    def save(self, home_folder: Path) -> None:
        """Store the state."""
        write_atomic(home_folder / _FILE, json.dumps(asdict(self)).encode())

    def explained(self, submission: Submission) -> Submission:
        """Return the submission; if its approval or revert was taken back, ``answer`` explains why."""
        if submission.is_open:
            cause = self.handed_back.get(submission.name)
            return (
                replace(submission, answer=translate_message(_REVIEW_AGAIN[cause])) if cause else submission
            )
        if submission.state is SubmissionStatus.LANDED and submission.name in self.still_public:
            return replace(
                submission,
                answer=_(
                    "The withdrawal did not go through, and this is still public. Please withdraw it again."
                ),
            )
        return submission

    def loss(self, today: date) -> str:
        """Return a warning for a week after a change, such as a posting, was taken back; or ""."""
        if not self.lost_on or today - date.fromisoformat(self.lost_on) > timedelta(days=_DAYS_TOLD):
            return ""
        text = _(
            "On {day} a change (posting dates, a bank reconciliation, settings, "
            "a new village or reviewers) was not saved. Please check, and repeat what is missing."
        )
        return text.format(day=self.lost_on)

"""Badges that show whether a required disclosure is published, due or late.

An "obligation" is one period of one item that a village should disclose. A "posting" is the line of the
village's register which says when and where a record was put up.
"""

from __future__ import annotations

from datetime import date
from enum import StrEnum
from typing import NamedTuple

from generator.check.calendar.obligations import Obligation, ObligationStatus
from generator.compare.changes.rows.redaction import redact_text
from generator.core.language import N_, NP_, _, ngettext, pgettext, translate_message
from generator.core.values.resource import ONLINE
from generator.render.parts.number_text import day, day_beside


class Tone(StrEnum):
    """The colour of a badge, by the name of its CSS class."""

    OK = "ok"
    LATE = "late"
    DUE = "due"
    NIL = "nil"
    HELD = "held"


class Badge(NamedTuple):
    """A status label with a background colour.

    ``due`` is the date to which the page's script may count days; ``text`` does not depend on today's date.
    A badge that ``is_quiet`` concerns auditors: villagers' pages say it only in words, further down.
    """

    text: str
    tone: Tone
    due: date | None = None
    is_quiet: bool = False

    @property
    def is_urgent(self) -> bool:
        """Return whether the badge reports a problem or a deadline, and so belongs beside the title."""
        return self.tone != Tone.OK or self.due is not None


_TONES = {
    ObligationStatus.ON_TIME: Tone.OK,
    ObligationStatus.LATE: Tone.LATE,
    ObligationStatus.POSTED: Tone.OK,
    ObligationStatus.UNPOSTED: Tone.DUE,
    ObligationStatus.NIL: Tone.NIL,
    ObligationStatus.OVERDUE: Tone.LATE,
    ObligationStatus.DUE: Tone.DUE,
    ObligationStatus.SUGGESTED: Tone.DUE,
    ObligationStatus.HELD: Tone.HELD,
}
_TITLES = {
    ObligationStatus.ON_TIME: N_("Published on time"),
    ObligationStatus.LATE: N_("Published late"),
    ObligationStatus.POSTED: N_("Published"),
    ObligationStatus.UNPOSTED: N_("No posting registered"),
    ObligationStatus.NIL: N_("Nothing this period"),
    ObligationStatus.OVERDUE: N_("Overdue"),
    ObligationStatus.DUE: N_("Not yet due"),
    ObligationStatus.SUGGESTED: NP_("badge", "Not yet published"),
    ObligationStatus.HELD: N_("Awaiting correction"),
}


def state_titles() -> dict[str, str]:
    """Return each state in a few words, by the value of the state."""
    return {state.value: translate_message(title) for state, title in _TITLES.items()}


def state_badge(state: str) -> Badge:
    """Return the badge of a state, by the value of the state."""
    status = ObligationStatus(state)
    return Badge(translate_message(_TITLES[status]), _TONES[status])


def badge_of(obligation: Obligation) -> Badge:
    """Return the badge of an obligation; a status that may change tomorrow carries its date."""
    if obligation.resource is not None and obligation.resource.is_held_back:
        return Badge(_("Awaiting correction"), Tone.HELD)
    if obligation.hold is not None and not obligation.days_late:
        return Badge(_("Names not shown for now"), _TONES[ObligationStatus.POSTED])
    if obligation.display is not None and obligation.display.is_running and not obligation.days_late:
        end = obligation.display.end
        return Badge(
            _("On display until {day}").format(day=day_beside(end, obligation.period.end.year)), Tone.OK, end
        )
    if obligation.display is not None and obligation.display.is_short:
        return Badge(
            ngettext(
                "On display for less than {days} day",
                "On display for less than {days} days",
                obligation.display.least,
            ).format(days=obligation.display.least),
            Tone.LATE,
        )
    due = obligation.due.day if obligation.due is not None else None
    if obligation.state is ObligationStatus.DUE:
        text = pgettext("badge", "Not yet published")  # the day may be past when the page is read
    elif obligation.state is ObligationStatus.LATE:
        text = ngettext(
            "Published {days} day late", "Published {days} days late", obligation.days_late
        ).format(days=obligation.days_late)
    else:
        text = translate_message(_TITLES[obligation.state])
    is_counted = obligation.state in (ObligationStatus.OVERDUE, ObligationStatus.DUE)
    return Badge(
        text,
        _TONES[obligation.state],
        due if is_counted else None,
        obligation.state is ObligationStatus.UNPOSTED,
    )


def last_day_online(end: date | None) -> str:
    """Return what may be said of an online display for which the log shows no first day."""
    if end is None:
        return _("Published online")
    return _("Last day for online display: {day}").format(day=day(end))


def note_of(obligation: Obligation, times: int = 0) -> str:
    """Return when an obligation was met or is due, and how many ``times`` its record was corrected.

    The note appears beside the badge, and does not repeat it.
    """
    if obligation.is_open and obligation.due is not None:
        if obligation.due.is_binding:
            return _("Must be published by {day}").format(day=day(obligation.due.day))
        return _("Should be published by {day}").format(day=day(obligation.due.day))
    if obligation.state is ObligationStatus.NIL:
        # The badge says that there was nothing to report, so the note has only the reason.
        return redact_text(obligation.publication.note) if obligation.publication is not None else ""
    posted = _("Published online; no posting registered")
    if obligation.resource is not None and obligation.resource.is_uncounted:
        return _("This table is not counted in the village's balance, income or spending.")
    if obligation.state is ObligationStatus.HELD:
        posted = _("Not published online until it is corrected")
    elif (line := obligation.first_posting) is not None:
        wording = _("On display online from {day}") if line.location == ONLINE else _("Posted {day}")
        if line.first_day:
            posted = wording.format(day=day(line.first_day))
        else:
            end = obligation.last_day_of(line)
            posted = "" if end == badge_of(obligation).due else last_day_online(end)
    elif obligation.state is ObligationStatus.POSTED:
        posted = ""
    corrected = ngettext(" · {count} correction", " · {count} corrections", times).format(count=times)
    return (posted + corrected).removeprefix(" · ") if times else posted

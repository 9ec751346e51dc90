"""Writes all-day events as an iCalendar file (RFC 5545)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from typing import NamedTuple

_MAX_LINE_OCTETS = 73  # RFC 5545 allows 75
# RFC 5545 requires at least one component. A calendar without events has this one, and so stays valid at the
# address to which phones have subscribed.
_TIME_ZONE = (
    "BEGIN:VTIMEZONE",
    "TZID:Asia/Shanghai",
    "BEGIN:STANDARD",
    "DTSTART:19700101T000000",
    "TZOFFSETFROM:+0800",
    "TZOFFSETTO:+0800",
    "END:STANDARD",
    "END:VTIMEZONE",
)


class Event(NamedTuple):
    """An all-day event. Importing the same ``uid`` again replaces the event instead of adding one."""

    uid: str
    day: date
    summary: str
    description: str = ""


def icalendar(name: str, events: Iterable[Event]) -> bytes:
    """Return the file of the calendar called ``name``."""
    lines = [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//cunwu//calendar//ZH",
        f"X-WR-CALNAME:{_escape(name)}",
    ]
    event_lines = [line for event in events for line in _event_lines(event)]
    lines += event_lines or _TIME_ZONE
    lines.append("END:VCALENDAR")
    return "".join(f"{folded}\r\n" for line in lines for folded in _folded(line)).encode("utf-8")


def _event_lines(event: Event) -> Iterator[str]:
    start = event.day.strftime("%Y%m%d")
    yield "BEGIN:VEVENT"
    yield f"UID:{_escape(event.uid)}"
    # DTSTAMP is the event's date, because the same records must give the same bytes on every day.
    yield f"DTSTAMP:{start}T000000Z"
    yield f"DTSTART;VALUE=DATE:{start}"
    yield f"SUMMARY:{_escape(event.summary)}"
    if event.description:
        yield f"DESCRIPTION:{_escape(event.description)}"
    yield "END:VEVENT"


def _escape(text: str) -> str:
    for character in "\\;,":
        text = text.replace(character, "\\" + character)
    return "\\n".join(text.splitlines())


def _folded(line: str) -> Iterator[str]:
    """Yield a content line folded to the length that RFC 5545 allows, never inside a character."""
    if len(line.encode("utf-8")) <= _MAX_LINE_OCTETS:
        yield line
        return
    segment = ""
    size = 0
    for character in line:
        width = len(character.encode("utf-8"))
        if size + width > _MAX_LINE_OCTETS:
            yield segment
            segment = " "
            size = 1
        segment += character
        size += width
    yield segment

"""Formats readings as lines for a terminal."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.reports.finding_text import finding_lines
from generator.core.language import _, ngettext
from generator.core.language.report_lines import one_line
from generator.core.values.reading import Reading
from generator.read.folders.stored_files import record_key

MOST_READINGS = 5
_MOST_WARNINGS_ALIKE = 3


def readings_report(readings: Sequence[Reading], *, unread: int = 0) -> Iterator[str]:
    """Yield the first few readings, then count the others together with the ``unread`` records.

    The files of one item and period, such as a month's books, count as one.

    The warnings of every reading are printed, because a warning may be the only sign that text is left out.
    """
    first = list(dict.fromkeys(map(_period_of, readings)))[:MOST_READINGS]
    others = []
    for reading in readings:
        if _period_of(reading) in first:
            yield from reading_lines(reading)
        else:
            others.append(reading)
    for reading in others:
        if reading.warnings:
            yield reading.title
            yield from _warning_lines(reading)
    if rest := len(others) + unread:
        yield ngettext(
            "{count} more record; run cunwu check FILE to see it",
            "{count} more records; run cunwu check FILE to see one",
            rest,
        ).format(count=rest)


def _period_of(reading: Reading) -> tuple[str, str]:
    folder, _slash, stem = record_key(reading.path).rpartition("/")
    return folder, stem.partition("--")[0]


def reading_lines(reading: Reading) -> Iterator[str]:
    """Yield the line of a reading and, indented, its details, unmapped words and warnings."""
    yield one_line(_("{title}: {text}").format(title=reading.title, text=reading.sentence))
    for detail in (*reading.earnings, *reading.accounts):
        yield "  " + one_line(detail)
    if reading.encoding_note:
        yield "  " + reading.encoding_note
    if reading.stays_public:
        yield "  " + _("The whole table stays public, both on the site and in the git history.")
    if reading.unmapped:
        advice = _(
            "To map them, add these lines to the village's words.csv (header: "
            "“item,column,word,standard”), each with a standard category at its end:"
        )
        yield "  " + _("{first} {second}").format(first=reading.unmapped, second=advice)
        for line in reading.word_lines:
            yield "    " + one_line(line)
    yield from _warning_lines(reading)


def _warning_lines(reading: Reading) -> Iterator[str]:
    rest = _("{count} more of this kind [{code}]; run cunwu check to list them")
    yield from finding_lines(reading.warnings, rest, _MOST_WARNINGS_ALIKE)

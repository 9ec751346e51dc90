"""Formats readings for a terminal. A reading shows the main figures that were read from one record."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.reports.finding_text import finding_lines
from generator.core.language import N_, _, join_texts, ngettext, side_by_side, with_title
from generator.core.language.report_lines import one_line
from generator.core.values.reading import Reading, UnmappedWord, unmapped_sentence
from generator.core.values.resource import WORDS
from generator.read.folders.stored_files import record_key

MOST_READINGS = 5
_MOST_WARNINGS_ALIKE = 3


def readings_report(
    readings: Sequence[Reading], *, unread: int = 0, most: int = MOST_READINGS
) -> Iterator[str]:
    """Yield the first ``most`` readings, then count the others together with the ``unread`` records.

    The files of one item and period, such as a month's books, count as one.

    The warnings of every reading are printed, because a warning may be the only sign that text is left out.
    """
    first = list(dict.fromkeys(map(_period_of, readings)))[:most]
    given_hints: set[str] = set()
    others = []
    for reading in readings:
        if _period_of(reading) in first:
            yield from reading_lines(reading)
            yield from _warning_lines(reading, given_hints)
        else:
            others.append(reading)
    for reading in others:
        if reading.warnings:
            yield reading.title
            yield from _warning_lines(reading, given_hints)
    if rest := len(others) + unread:
        yield ngettext(
            "{count} more record; run cunwu check FILE to see it",
            "{count} more records; run cunwu check FILE to see one",
            rest,
        ).format(count=rest)
    yield from advice_lines(readings)


def _period_of(reading: Reading) -> tuple[str, str]:
    folder, _slash, stem = record_key(reading.path).rpartition("/")
    return folder, stem.partition("--")[0]


def reading_lines(reading: Reading) -> Iterator[str]:
    """Yield the line of a reading and, indented, its details."""
    yield one_line(with_title(reading.title, reading.sentence))
    yield from detail_lines(reading)


def detail_lines(reading: Reading) -> Iterator[str]:
    """Yield, indented, what a reading shows besides its main figures."""
    for detail in (*reading.earnings, *reading.accounts):
        yield "  " + one_line(detail)
    if reading.encoding_note:
        yield "  " + reading.encoding_note


def advice_lines(readings: Sequence[Reading]) -> Iterator[str]:
    """Yield each piece of advice once, however many of the ``readings`` call for it."""
    if titles := [reading.title for reading in readings if reading.stays_public]:
        reminder = _("The whole table stays public, both on the site and in the git history.")
        yield one_line(with_title(_some_titles(titles), reminder))
    yield from _unmapped_lines(readings)


def _some_titles(titles: Sequence[str]) -> str:
    named = list(titles[:MOST_READINGS])
    if rest := titles[MOST_READINGS:]:
        named.append(_("and {count} more").format(count=len(rest)))
    return join_texts(N_("; "), named)


def _unmapped_lines(readings: Sequence[Reading]) -> Iterator[str]:
    """Yield one line for each village with unmapped categories, which shows how to map the first of them."""
    by_file: dict[str, list[UnmappedWord]] = {}
    for reading in readings:
        village_folder = reading.path.rsplit("/", 2)[0]
        for unmapped in reading.unmapped_words:
            by_file.setdefault(f"{village_folder}/{WORDS}", []).append(unmapped)
    for file, unmapped_words in by_file.items():
        words = list(dict.fromkeys(unmapped.word for unmapped in unmapped_words))
        advice = _(
            "To map one, add a line such as “{line}” to {file} (header: "
            "“item,column,word,standard”), with a standard category at its end"
        ).format(line=unmapped_words[0].line, file=file)
        yield one_line(side_by_side(unmapped_sentence(words), advice))


def _warning_lines(reading: Reading, given_hints: set[str]) -> Iterator[str]:
    rest = _("{count} more of this kind [{code}]; run cunwu check to list them")
    yield from finding_lines(reading.warnings, rest, _MOST_WARNINGS_ALIKE, given_hints=given_hints)

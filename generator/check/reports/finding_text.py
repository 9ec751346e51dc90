"""Formats findings as lines for a terminal."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from generator.core.language import _, side_by_side, translate_term
from generator.core.language.report_lines import with_continuations
from generator.core.values.finding import Finding, Place

SHOWN_ALIKE = 20  # findings listed per file and code; the rest are only counted


def severity_word(finding: Finding) -> str:
    """Return the word for a finding's severity."""
    return _("Error") if finding.is_error else _("Warning")


def where_of(finding: Finding) -> str:
    """Return where in its file a finding is: the sheet and cell of a workbook, or else line and column."""
    place = finding.place
    column = (
        _("“{column}”").format(column=place.heading or translate_term(place.column)) if place.column else ""
    )
    line = _("row {line}").format(line=place.line) if place.line else ""
    start = place.label or line
    if start and column:
        return side_by_side(start, column).strip()
    return (start + column).strip()


def finding_line(finding: Finding) -> str:
    """Return where in its file a finding is, what is wrong, what to write instead, and its code."""
    text = severity_word(finding) + _(": ") + finding.message
    if finding.hint:
        text += _(". ") + finding.hint
    text += f" [{finding.code}]"
    where = where_of(finding)
    return with_continuations(where + " " + text if where else text)


def line_with_file(finding: Finding) -> str:
    """Return the line of a finding that stands alone, with the name of its file."""
    return finding.place.file + " " + finding_line(finding)


def finding_lines(
    findings: Iterable[Finding],
    rest: str,
    limit: int | None,
    sources: Mapping[Place, list[str]] | None = None,
    *,
    given_hints: set[str] | None = None,
) -> Iterator[str]:
    """Yield the lines for one file; findings of one code beyond ``limit`` are counted in a ``rest`` line.

    A report that gives each hint only once passes the same ``given_hints`` for all its files.
    """
    count_by_code: Counter[str] = Counter()
    for finding in findings:
        count_by_code[finding.code] += 1
        if limit is None or count_by_code[finding.code] <= limit:
            yield "  " + finding_line(_without_repeated_hint(finding, given_hints))
            yield from (sources or {}).get(finding.place, ())
    for code, count in count_by_code.items():
        if limit is not None and count > limit:
            yield "  " + rest.format(count=count - limit, code=code)


def _without_repeated_hint(finding: Finding, given_hints: set[str] | None) -> Finding:
    if given_hints is None:
        return finding
    if finding.hint in given_hints:
        return replace(finding, hint="")
    given_hints.add(finding.hint)
    return finding


def by_file(findings: Iterable[Finding]) -> Iterator[tuple[str, list[Finding]]]:
    """Yield each file with its findings, the files in the order in which they are first named."""
    grouped: dict[str, list[Finding]] = {}
    for finding in findings:
        grouped.setdefault(finding.place.file, []).append(finding)
    yield from grouped.items()

"""Lays out the report on a county's findings in the format that is asked for, part by part."""

from __future__ import annotations

import json
import posixpath
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from generator.check.reports.finding_json import printed_finding
from generator.check.reports.finding_store import FindingStore
from generator.check.reports.finding_text import SHOWN_ALIKE, by_file, finding_lines
from generator.check.reports.report_formats import REPORTS
from generator.core.config.staff_language import staff_language
from generator.core.language import _, for_user, translate_term, with_hint
from generator.core.values.finding import Finding

if TYPE_CHECKING:
    from generator.check.reports.source_lines import SourceLines

_ANNOTATING_FORMATS = ("github", "gitlab")


def report_parts(
    root: Path,
    form: str,
    findings: Collection[Finding],
    summary: str,
    *,
    shows_all: bool,
    sources: SourceLines | None = None,
    given_hints: set[str] | None = None,
) -> Iterator[str]:
    """Yield the report on the county at ``root`` in the format that is asked for.

    With ``given_hints``, a text report gives each hint once.
    """
    files = _files_of(findings, sources)
    worded: Iterable[Finding] = findings
    if sources:
        worded = (finding for _file, file_findings in files for finding in file_findings)
    if form in _ANNOTATING_FORMATS:
        worded = _in_repository(root, worded)
    if form in REPORTS:
        yield REPORTS[form](list(worded), _("Village affairs disclosure check"), summary)
    elif form == "json":
        yield from _json_parts(findings, staff_language(root))
    elif form == "github":
        yield from (f"{annotation(finding)}\n" for finding in worded)
    else:
        limit = None if shows_all else SHOWN_ALIKE
        rest = _("{count} more of the same kind not listed [{code}]; list them all with --all")
        for file, file_findings in files:
            quoted = sources.of(file, file_findings) if sources else None
            lines = finding_lines(file_findings, rest, limit, quoted, given_hints=given_hints)
            yield "".join(f"{line}\n" for line in (file, *lines))
        yield f"{summary}\n"


def _in_repository(root: Path, findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings with their files' paths in the repository, by which a code host places them."""
    from generator.core.git.run_git import git_output

    prefix = git_output(root, "rev-parse", "--show-prefix")
    for finding in findings:
        if prefix:
            yield with_file(finding, posixpath.normpath(posixpath.join(prefix, finding.place.file)))
        else:
            yield finding


def with_file(finding: Finding, file: str) -> Finding:
    """Return ``finding`` with another path for its file."""
    return replace(finding, place=replace(finding.place, file=file))


def _files_of(
    findings: Collection[Finding], sources: SourceLines | None
) -> Iterator[tuple[str, Sequence[Finding]]]:
    """Yield each file with its findings, in the file's own words if ``sources`` can read it."""
    files = findings.by_file() if isinstance(findings, FindingStore) else by_file(findings)
    for file, file_findings in files:
        yield file, sources.in_own_words(file, file_findings) if sources else file_findings


def _json_parts(findings: Iterable[Finding], county_language: str) -> Iterator[str]:
    """Yield the findings as JSON, one after the other."""
    separator = "["
    for finding in findings:
        values = printed_finding(finding, county_language)
        text = json.dumps(values, ensure_ascii=False, indent=1).replace("\n", "\n ")
        yield f"{separator}\n {text}"
        separator = ","
    yield "[]\n" if separator == "[" else "\n]\n"


def annotation(finding: Finding) -> str:
    """Return a finding as a workflow command that code hosts show beside the line."""
    location = f"file={_escaped(finding.place.file, ':,')}"
    if finding.place.line:
        location += f",line={finding.place.line}"
    column = finding.place.heading or for_user(translate_term(finding.place.column or ""))
    title = _escaped(f"{column} {finding.code}".strip(), ":,")
    text = _escaped(for_user(with_hint(finding.message, finding.hint)))
    return f"::{finding.severity} {location},title={title}::{text}"


def _escaped(text: str, extra: str = "") -> str:
    for char in "%\r\n" + extra:
        text = text.replace(char, f"%{ord(char):02X}")
    return text

"""Renders reports as self-contained HTML pages without scripts, for phone and print."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import groupby
from pathlib import Path

from generator.check.reports.finding_text import severity_word, where_of
from generator.core.system.lazy_regex import lazy_regex
from generator.core.system.text_templates import render_template
from generator.core.values.finding import Finding
from generator.privacy.printed_paths import without_personal_paths

_TEMPLATES = Path(__file__).parent / "templates"
# Characters that XML forbids, among them the lone surrogates of file names that are not UTF-8.
_UNPRINTABLE = lazy_regex(r"[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


def render_report(template: str, title: str, summary: Iterable[str], **values: object) -> str:
    """Return a page that loads nothing: a heading, the lines of ``summary``, and the filled ``template``."""
    return printable_text(render_template(_TEMPLATES / template, title=title, summary=summary, **values))


def html_report(findings: Collection[Finding], title: str, summary: str) -> str:
    """Return a page that lists ``findings`` file by file, each with what to write instead."""
    files = []
    for file, file_findings in groupby(findings, lambda finding: finding.place.file):
        rows = [(finding, severity_word(finding), where_of(finding)) for finding in file_findings]
        files.append((file, rows))
    return render_report("findings.html.j2", title, [summary], files=files)


def printable_text(text: str) -> str:
    """Return text that XML and every viewer can hold; ``format`` words it for a report's reader."""
    return _UNPRINTABLE.sub("\ufffd", without_personal_paths(format(text)))

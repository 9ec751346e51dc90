"""Formats findings for code hosts and test viewers: Markdown, GitLab and JUnit."""

from __future__ import annotations

import hashlib
import json
import re
from collections import Counter
from collections.abc import Callable, Collection, Mapping
from xml.etree import ElementTree

from generator.check.reports.finding_text import by_file, severity_word, where_of
from generator.check.reports.report_html import html_report, printable_text
from generator.core.language import _, with_hint
from generator.core.values.finding import Finding

Findings = Collection[Finding]
# A bot finds its earlier comment by this line, and updates it instead of adding another.
MARKER = "<!-- cunwu-check -->"
# Code hosts cut comments at 65,536 letters.
MOST_IN_MARKDOWN = 60_000
_GITLAB_SEVERITIES = {"error": "major", "warning": "minor"}
_MARKDOWN = re.compile(r"[\\`*_{}\[\]<>()#+!|~@&$]")
# Hosts look for mentions, references, addresses and emoji after they have decoded the escapes. An invisible
# word joiner after the part that this pattern matches keeps such text from being recognised.
_AUTOMATIC = re.compile(r"[@#!~&$%](?=[A-Za-z0-9_\"])|:(?=[/a-z])|www(?=\.)|GH(?=-[0-9])", re.IGNORECASE)


def markdown_report(findings: Findings, title: str, summary: str) -> str:
    """Return the comment for a merge request; without findings it reports success."""
    lines = [*markdown_heading(findings, title), quoted(summary), ""]
    lines += markdown_findings(findings, MOST_IN_MARKDOWN - sum(map(len, lines)))
    return "\n".join(lines).rstrip() + "\n"


def markdown_heading(
    findings: Findings, title: str, *, fails: bool = False, warns: bool = False
) -> list[str]:
    """Return the first lines of a comment. ``fails`` and ``warns`` report what is not among the findings."""
    sign = "⚠️" if warns or findings else "✅"
    if fails or any(finding.is_error for finding in findings):
        sign = "❌"
    return [MARKER, f"## {sign} {quoted(title)}", ""]


def markdown_findings(findings: Findings, room: int) -> list[str]:
    """Return the lines of the findings that fit into ``room`` characters, and a count of the rest."""
    lines = []
    length = 0
    file = None
    for listed_count, finding in enumerate(findings):
        entry = []
        if finding.place.file != file:
            file = finding.place.file
            entry += ["", f"### {quoted(file)}", ""]
        where = quoted(where_of(finding))
        word = f"**{severity_word(finding)}**"
        text = quoted(with_hint(finding.message, finding.hint))
        entry.append(f"- {word} {where} {text} `{finding.code}`")
        length += sum(len(line) + 1 for line in entry)
        if length > room:
            rest = len(findings) - listed_count
            lines += ["", _("{count} more not listed; run cunwu check to see them").format(count=rest)]
            break
        lines += entry
    return lines


def quoted(text: str) -> str:
    """Escape text for Markdown, so that it holds no markup, no link, no @mention and no line break."""
    plain = " ".join(printable_text(text).split())
    plain = _AUTOMATIC.sub("\\g<0>\u2060", plain)
    return _MARKDOWN.sub(lambda match: f"&#{ord(match[0])};", plain)


def gitlab_report(findings: Findings, title: str, summary: str) -> str:
    """Return a code quality report, as GitLab shows it beside the lines of a merge request."""
    seen: Counter[tuple[str, ...]] = Counter()
    issues = []
    for finding in findings:
        # The line number is left out, so that inserting a row does not make a finding new.
        identity = (finding.place.file, finding.place.column or "", finding.code, finding.message)
        key = "\x1f".join((*identity, str(seen[identity])))
        digest = hashlib.sha256(key.encode("utf-8", "replace")).hexdigest()
        seen[identity] += 1
        issues.append(
            {
                "description": printable_text(with_hint(finding.message, finding.hint)),
                "check_name": finding.code,
                "fingerprint": digest,
                "severity": _GITLAB_SEVERITIES[finding.severity],
                "location": {
                    "path": printable_text(finding.place.file),
                    "lines": {"begin": finding.place.line or 1},
                },
            }
        )
    return json.dumps(issues, ensure_ascii=False, indent=1) + "\n"


def junit_report(findings: Findings, title: str, summary: str) -> str:
    """Return JUnit XML: one suite for each file, a case for each finding; a warning is no failure."""
    errors = sum(finding.is_error for finding in findings)
    count = len(findings) or 1
    root = ElementTree.Element(
        "testsuites", name=printable_text(title), tests=str(count), failures=str(errors), errors="0"
    )
    for file, file_findings in by_file(findings):
        failures = sum(finding.is_error for finding in file_findings)
        suite = _suite(root, file, len(file_findings), failures)
        for finding in file_findings:
            _case(suite, finding)
    if not findings:
        suite = _suite(root, title, 1, 0)
        ElementTree.SubElement(suite, "testcase", name=printable_text(summary), classname="cunwu", time="0")
    ElementTree.indent(root, " ")
    return '<?xml version="1.0" encoding="UTF-8"?>\n' + ElementTree.tostring(root, encoding="unicode") + "\n"


def _suite(root: ElementTree.Element, name: str, count: int, failures: int) -> ElementTree.Element:
    counts = {"tests": str(count), "failures": str(failures), "errors": "0", "skipped": "0", "time": "0"}
    return ElementTree.SubElement(root, "testsuite", {"name": printable_text(name), **counts})


def _case(suite: ElementTree.Element, finding: Finding) -> None:
    name = " ".join(part for part in (where_of(finding), finding.code) if part)
    case = ElementTree.SubElement(
        suite,
        "testcase",
        name=printable_text(name),
        classname=printable_text(finding.place.file),
        time="0",
    )
    message = printable_text(finding.message)
    hint = printable_text(finding.hint)
    if finding.is_error:
        failure = ElementTree.SubElement(case, "failure", message=message, type=finding.code)
        failure.text = hint
    else:
        output = ElementTree.SubElement(case, "system-out")
        output.text = _("{severity}: {message}. {hint}").format(
            severity=severity_word(finding), message=message, hint=hint
        )


# The function for each format; each takes findings, title and summary line.
REPORTS: Mapping[str, Callable[[Findings, str, str], str]] = {
    "html": html_report,
    "markdown": markdown_report,
    "gitlab": gitlab_report,
    "junit": junit_report,
}

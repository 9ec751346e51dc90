"""Converts findings to and from JSON, masking long numbers in file names."""

from __future__ import annotations

from typing import TypedDict

from generator.core.language import for_user
from generator.core.system.shown_names import mask_digits
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.names import names_in


class FindingDict(TypedDict):
    """A finding in JSON output, in caches and in what ``generator.api`` returns."""

    file: str
    line: int | None
    column: str | None
    code: str
    severity: str
    message: str
    hint: str


def masked(finding: Finding) -> Finding:
    """Return a finding for a report: long numbers in its file name masked, its message values dropped."""
    place = Place(mask_digits(finding.place.file), finding.place.line, finding.place.column)
    return Finding(finding.code, place, finding.message, finding.hint, finding.severity)


def finding_as_dict(finding: Finding) -> FindingDict:
    """Return a finding's values, with its column as the schema names it."""
    return {
        "file": mask_digits(finding.place.file),
        "line": finding.place.line,
        "column": finding.place.column,
        "code": finding.code,
        "severity": finding.severity.value,
        "message": finding.message,
        "hint": finding.hint,
    }


def named_finding(finding: Finding, county_language: str) -> FindingDict:
    """Return a finding's values, with its column as the county names it."""
    column = finding.place.column
    return finding_as_dict(finding) | {"column": column and names_in(county_language).column(column)}


def printed_finding(finding: Finding, county_language: str) -> FindingDict:
    """Return a finding as ``check --format json`` prints it, with its sentences in the user's language."""
    values = named_finding(finding, county_language)
    return values | {"message": for_user(finding.message), "hint": for_user(finding.hint)}


def finding_from_dict(fields: FindingDict) -> Finding:
    """Return the finding that ``finding_as_dict`` was given, without its message values (``facts``)."""
    place = Place(fields["file"], fields["line"], fields["column"])
    return Finding(fields["code"], place, fields["message"], fields["hint"], Severity(fields["severity"]))

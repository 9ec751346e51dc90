"""Prints the result of verifying a site, its log and the history."""

from __future__ import annotations

import json

from generator.check.reports.finding_json import printed_finding
from generator.check.reports.finding_text import line_with_file
from generator.core.language import _, for_user, ngettext
from generator.core.system.console import Console
from generator.publish.verify.verify_county import (
    Verification,
)

_MAX_LISTED = 50


def print_verification(
    result: Verification, console: Console, form: str = "text", county_language: str = ""
) -> None:
    """Print what was checked, the mismatches and the verdict. JSON names columns as the county does."""
    findings = result.findings
    notes = [*result.notes, *result.skipped]
    if form == "json":
        report = {
            "told": list(map(for_user, notes)),
            "findings": [printed_finding(finding, county_language) for finding in findings],
        }
        console.say(json.dumps(report, ensure_ascii=False, indent=1))
        return
    for line in notes:
        console.detail(line)
    errors = sum(finding.is_error for finding in findings)
    for finding in sorted(findings, key=lambda finding: not finding.is_error)[:_MAX_LISTED]:
        console.say(line_with_file(finding))
    if len(findings) > _MAX_LISTED:
        console.say(
            _("{count} more not listed; list them all with --format json").format(
                count=len(findings) - _MAX_LISTED
            )
        )
    if len(findings) > errors:
        console.say(
            ngettext(
                "{count} warning (warnings do not affect the result)",
                "{count} warnings (warnings do not affect the result)",
                len(findings) - errors,
            ).format(count=len(findings) - errors)
        )
    if errors:
        console.highlight(
            ngettext("{count} mismatch", "{count} mismatches", errors).format(count=errors), "red"
        )
    else:
        console.detail(
            _("Everything that was checked this time matches") if result.skipped else _("Everything matches")
        )

"""Reports as errors the personal data that is a warning once it is stored, but that a commit would refuse."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from generator.check.reports.finding_json import masked
from generator.check.reports.finding_store import FindingStore
from generator.core.config.county_config import CountyConfig
from generator.core.git.remote.remotes import repository_root
from generator.core.language.findings.privacy_findings import PRIVACY
from generator.core.values.finding import Finding
from generator.privacy.scan.privacy_gate import finding_of


def with_commit_verdict(findings: FindingStore, config: CountyConfig) -> FindingStore:
    """Return ``findings`` with the hook's errors in place of warnings; the same object if there are none."""
    warned = {_identity(finding) for finding in findings if finding.code in PRIVACY and not finding.is_error}
    top = repository_root(config.root) if warned else None
    if top is None:
        return findings
    errors = {_identity(error): error for error in _hook_errors(top, config)}
    if warned.isdisjoint(errors):
        return findings
    judged = FindingStore()
    for _file, in_file in findings.by_file():
        judged.add(errors.get(_identity(finding), finding) for finding in in_file)
    return judged


def _identity(finding: Finding) -> tuple[str, str, int | None, str | None]:
    place = finding.place
    return finding.code, place.file, place.line, place.column


def _hook_errors(top: Path, config: CountyConfig) -> Iterator[Finding]:
    """Yield the errors that the hook's own scan finds if every change is staged, ignoring the allowlist."""
    # Most checks find no personal data, and need not wait for these imports.
    from generator.core.git.trial_index import everything_staged
    from generator.privacy.scan.scan_git import scan_staged

    with everything_staged(top):
        leaks = list(scan_staged(top))
    for leak in leaks:
        if leak.is_error:
            yield masked(finding_of(leak._replace(file=config.display_path(top / leak.file))))

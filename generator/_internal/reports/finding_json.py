"""A finding as a JSON object, the form that every report takes."""

from __future__ import annotations

from typing import Any

from generator._internal.config.county_config import mask_digits
from generator._internal.model.finding import Finding


def finding_as_dict(finding: Finding) -> dict[str, Any]:
    """Return a finding as ``check --format json`` prints it."""
    return {
        "file": mask_digits(finding.place.file),
        "line": finding.place.line,
        "column": finding.place.column,
        "code": finding.code,
        "severity": finding.severity.value,
        "message": finding.message,
        "hint": finding.hint,
    }

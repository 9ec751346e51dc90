"""Released names that did the audit's work unasked; today their callers pass it in."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

from generator._internal.audit.builder.county_audit import AUDIT_STEP
from generator._internal.audit.query_lines import QUERY_LINES
from generator._internal.builder import jobs
from generator._internal.builder.audit_step import AuditStep
from generator._internal.builder.portal import portal_context
from generator._internal.builder.workers import dask_executor
from generator._internal.exports import export_county as exports


@dataclass(frozen=True, slots=True)
class BuildContext(jobs.BuildContext):
    audit_step: AuditStep = field(default=AUDIT_STEP, kw_only=True)


@dataclass(frozen=True, slots=True)
class PortalContext(portal_context.PortalContext):
    audit_step: AuditStep = field(default=AUDIT_STEP, kw_only=True)


@dataclass(frozen=True, slots=True)
class WorkerConfig(dask_executor.WorkerConfig):
    audit_step: AuditStep = field(default=AUDIT_STEP, kw_only=True)


def export_county(
    root: Path,
    target: Path,
    form: str,
    *,
    as_of: date,
    progress: Callable[[int, int], None] = lambda done, total: None,
) -> exports.ExportResult:
    return exports.export_county(root, target, form, as_of=as_of, progress=progress, query_lines=QUERY_LINES)

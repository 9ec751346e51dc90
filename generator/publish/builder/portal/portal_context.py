"""The inputs of the portal and the audit site, other than the villages' summaries."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

from generator.core.values.manifest import HISTORY, SHALLOW, UNBUILT
from generator.publish.builder.audit_step import AuditStep


@dataclass(frozen=True, slots=True)
class PortalContext:
    """Where portal and audit site are written, and for which day and commit.

    ``head`` is the commit of the public records, "" where there is none. ``work`` is a scratch folder for
    large files, ``cache`` the folder of compiled templates. ``unbuilt`` are the slugs of the villages that
    could not be built.
    """

    site: Path
    audit: Path
    work: Path
    cache: Path
    as_of: date
    setup: str
    engine: str
    head: str
    is_shallow: bool = False
    unbuilt: tuple[str, ...] = ()
    audit_step: AuditStep = field(kw_only=True)

    def facts(self) -> dict[str, str]:
        """Return the build's metadata for the manifest."""
        facts = {"as_of": self.as_of.isoformat(), "engine": self.engine, "commit": self.head}
        facts |= {UNBUILT: "\n".join(self.unbuilt)} if self.unbuilt else {}
        return facts | ({HISTORY: SHALLOW} if self.is_shallow else {})

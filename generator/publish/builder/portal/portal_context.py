"""The inputs of the portal and the audit site, other than the villages' summaries."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

from generator.core.values.manifest import HISTORY, SHALLOW, UNBUILT
from generator.publish.builder.audit_step import AuditStep


@dataclass(frozen=True, slots=True)
class PortalContext:
    """Where the portal and the audit site are written, and for which date and commit."""

    site: Path
    audit: Path
    work: Path  # a scratch folder for large files
    cache: Path  # the folder of cached page frames
    as_of: date
    setup: str  # the digest of the configuration
    engine: str
    head: str  # the commit of the public records; "" if there is none
    is_shallow: bool = False
    unbuilt: tuple[str, ...] = ()  # the slugs of the villages that could not be built
    audit_step: AuditStep = field(kw_only=True)

    def facts(self) -> dict[str, str]:
        """Return the build's metadata for the manifest."""
        facts = {"as_of": self.as_of.isoformat(), "engine": self.engine, "commit": self.head}
        if self.unbuilt:
            facts[UNBUILT] = "\n".join(self.unbuilt)
        if self.is_shallow:
            facts[HISTORY] = SHALLOW
        return facts

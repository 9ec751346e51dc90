"""Decides how much of a village's previous build can be reused.

A build asks four questions in turn. Each later one saves less work.

1. ``is_untouched``: git and the file stats show no change. No record is opened.
2. ``PreviousBuild.nothing_changed``: the contents of the files are the same. No record is checked.
3. ``PreviousBuild.records_were_scanned``: at most the publication log grew. The records' privacy scan is
   skipped.
4. ``PreviousBuild.rendered_the_same``: the pages would get the same data. No page is rendered.

A site that is reused may still have its records read for the audit's red flags (see ``flag_cache``).
"""

from __future__ import annotations

from typing import NamedTuple

from generator.compare.versions.log_cache import LogCache
from generator.core.system.packed_text import digest_of
from generator.publish.builder.built_sites import BuiltSite
from generator.publish.builder.digests import VillageDigest
from generator.publish.builder.jobs import BuildContext, manifest_path
from generator.publish.builder.village_output import matches_manifest
from generator.publish.builder.write_output import is_unchanged
from generator.read.registers.receipt_store import receipt_stat, store_of


def is_untouched(site: BuiltSite, context: BuildContext, inputs: str, log: LogCache, folder: str) -> bool:
    """Return whether the site of the village in ``folder`` is up to date, without opening any record.

    ``inputs`` is the digest of the village's present inputs, except for the publication log.
    """
    return (
        _has_same_inputs(site, inputs, log, folder)
        and site.holds_on(context.as_of)
        and _has_same_receipts(site, context)
        and is_unchanged(context.output, site.stats)
    )


def _has_same_inputs(site: BuiltSite, inputs: str, log: LogCache, folder: str) -> bool:
    if site.inputs == inputs + log.digest(folder):
        return True
    # The site is also current if the log has gained only the first entry that the build predicted.
    expected = site.first_line.certain_digest
    return site.inputs == inputs and bool(expected) and expected == log.first_line(folder)


def _has_same_receipts(site: BuiltSite, context: BuildContext) -> bool:
    if not site.receipts:
        return True
    store = store_of(context.config.settings)
    return all(receipt_stat(store, receipt) == stat for receipt, stat in site.receipts.items())


class PreviousBuild(NamedTuple):
    """The cache entry (``site``) of a village's last build, with the present state to compare it with."""

    site: BuiltSite
    context: BuildContext
    slug: str
    # The digest of the village's sources as they are now, except for the publication log.
    digest: VillageDigest
    # The village's entries in the publication log as they are now.
    logged: str
    # The village's files that are now in the output folder.
    on_disk: set[str]

    def nothing_changed(self) -> bool:
        """Return whether the pages on disk are intact, and are what today's build would make."""
        return self._has_same_sources() and self.site.holds_on(self.context.as_of) and self._is_intact()

    def records_were_scanned(self) -> bool:
        """Return whether the same records passed the privacy scan today, so that at most the log grew."""
        return self.site.source_digest.startswith(self.digest.text) and self.site.as_of == self.context.as_of

    def rendered_the_same(self, rendered_from: str) -> bool:
        """Return whether the pages on disk were rendered from the data whose digest is ``rendered_from``."""
        if not self.records_were_scanned() or rendered_from != self.site.rendered_from:
            return False
        # As in ``is_untouched``, the pages are trusted if their manifest has kept its size and time.
        return bool(self.site.stats) and is_unchanged(self.context.output, self.site.stats)

    def _has_same_sources(self) -> bool:
        site = self.site
        if site.source_digest == self.digest.text and site.first_line.matches(self.logged):
            return True
        return site.source_digest == source_digest(self.digest, self.logged)

    def _is_intact(self) -> bool:
        if self.context.are_pages_hashed and manifest_path(self.slug) in self.on_disk:
            return True
        return matches_manifest(self.context.output, self.slug, self.on_disk, self.site.root)


def source_digest(digest: VillageDigest, logged: str) -> str:
    """Return the digest of a village's sources, followed by the digest of its log entries if it has any."""
    return digest.text + (digest_of(logged) if logged else "")

"""Whether a county has published, or is due to publish, lists or receipts that are not on this machine."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from pathlib import Path

from generator.compare.versions.public_versions import record_name
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.git.remote.receipt_refs import named_digests
from generator.core.git.run_git import git_output
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.core.values.resource import Package
from generator.core.values.shown_records import (
    WAITS,
    ShownState,
    has_unreached,
    read_aspects,
    shown_after,
)
from generator.publish.releases.lacking_files import lacking_files
from generator.read.folders.find_files import walk_county
from generator.read.folders.stored_files import COMMITMENT_SUFFIX
from generator.read.package_reader import PackageReader
from generator.read.registers.receipt_store import look_up, store_of
from generator.read.village_receipts import named_receipts


def lacks_what_was_shown(root: Path, lists: Path) -> bool:
    """Return whether the logged site needed more than the folder ``lists`` and the receipts here.

    What was named but never shown does not count. Raises SetupError for wrong settings.
    """
    if not (root / LOG).is_file():
        return False
    changes = [entry.shown for entry in read_log((root / LOG).read_bytes())[0]]
    config = load_config(root)
    shown = shown_after(changes)
    if has_unreached(shown):
        return True
    # The items that have ever had a list on display. A list without a state was shown in full.
    displayed = {
        record.partition("/")[0]
        for change in changes
        for records in change.values()
        for record, text in records.items()
        if text
        and record.endswith(COMMITMENT_SUFFIX)
        and read_aspects(text).get("state") in (None, ShownState.CUT)
    }
    lacks_lists = bool(displayed & _items_with_names(config)) and not any(lists.glob("*"))
    return lacks_lists or _lacks_receipts(config, shown)


def lacks_what_is_due(root: Path, lists: Path, today: date) -> bool:
    """Return whether a committed list is on display ``today``, although the folder ``lists`` is empty.

    Raises SetupError for wrong settings.
    """
    if any(lists.glob("*")) or not git_output(root, "ls-files", f"*{COMMITMENT_SUFFIX}"):
        return False
    config = load_config(root)
    missing = lacking_files(config, config.settings.as_of or today).lists
    due = {Path(path).parent.name for path in missing}
    return bool(due & _items_with_names(config))


def _items_with_names(config: CountyConfig) -> set[str]:
    return {item.name for item in config.catalogue.latest() if item.name_display.during != "totals"}


def _lacks_receipts(config: CountyConfig, shown: Mapping[str, Mapping[str, str]]) -> bool:
    # The log counts only the receipts that a page lacked; those that it named are in the log's commit.
    content = config.settings.content
    store = store_of(config.settings)
    reader = PackageReader(config)
    commit = git_output(config.root, "rev-list", "-1", "HEAD", "--", LOG) or "HEAD"
    named = named_digests(content, with_proposals=False, commit=commit)
    absent = {digest for digest in named if not look_up(store, digest).is_sound}
    if not absent:
        return False
    for village in walk_county(config).villages:
        records = shown.get(config.display_path(content / village.folder))
        if records and _showed_any(reader.read_package(village), records, absent):
            return True
    return False


def _showed_any(package: Package, records: Mapping[str, str], digests: Collection[str]) -> bool:
    """Return whether a published page showed one of the receipts ``digests``, according to the log."""
    for resource in package.resources:
        aspects = read_aspects(records.get(record_name(resource), ""))
        if (
            not aspects
            or resource.item.is_private
            or WAITS in aspects
            or aspects.get("state") == ShownState.HELD
        ):
            continue
        lines = [
            publication
            for publication in package.publications
            if (publication.item, publication.stem) == (resource.item.name, resource.stem)
        ]
        # The "receipts" aspect starts with the number of receipts that were not shown.
        logged_as_missing = int(aspects.get("receipts", "0").partition("/")[0])
        if len(named_receipts(resource, lines, digests)) > logged_as_missing:
            return True
    return False

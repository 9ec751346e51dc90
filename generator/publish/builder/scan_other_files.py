"""The privacy scan of the configuration and of files that belong to no village."""

from __future__ import annotations

from datetime import date

from generator.check.reports.finding_json import masked
from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding
from generator.read.folders.find_files import County, sorted_entries


def other_file_leaks(config: CountyConfig, county: County, day: date) -> list[Finding]:
    """Return the leaks outside the villages' folders; any one stops the build. Raises SetupError."""
    from generator.privacy.scan.privacy_gate import PrivacyGate, finding_of
    from generator.read.folders.own_addresses import require_free_addresses

    require_free_addresses(config, county)
    gate = PrivacyGate(config, county.townships, day)
    leaks = [*gate.leaks_beside(county), *gate.leaks_of_setup()]
    return [masked(finding_of(leak)) for leak in leaks if leak.is_error]


def has_stray_folders(config: CountyConfig, county: County) -> bool:
    """Return whether a township contains a folder that is not a village.

    No digest covers the files in such a folder, so the result of scanning them must not be cached.
    """
    folders = {village.folder for village in county.villages}
    for root in filter(None, (config.settings.content, config.settings.private_content)):
        for top_folder in sorted_entries(root):
            if not top_folder.is_dir() or top_folder.name == ".git" or top_folder.name in folders:
                continue
            for entry in sorted_entries(top_folder.path):
                if entry.is_dir() and f"{top_folder.name}/{entry.name}" not in folders:
                    return True
    return False

"""Examines a county's records under the configuration that an upgrade will leave."""

from __future__ import annotations

import shutil
import tempfile
from dataclasses import replace
from datetime import date
from pathlib import Path

from generator.admin.migrations.records_upgrade import RecordsUpgrade
from generator.admin.migrations.stored_people import stored_people
from generator.admin.migrations.upgrade_files import Upgrade, apply_upgrade
from generator.check.list_checks import unconfirmed_lists
from generator.check.registry import require_valid_checks
from generator.check.reports.county_check import CheckJob
from generator.compare.versions.public_versions import log_by_folder
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.rule_files import RULE_FOLDERS
from generator.core.values.finding import Finding
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.privacy.scan.privacy_gate import PrivacyGate, finding_of
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import County, walk_county
from generator.read.package_reader import PackageReader

_RULES = tuple(f"{folder}/" for folder in RULE_FOLDERS)


def upgraded_config(root: Path, upgrade: Upgrade) -> CountyConfig:
    """Return the configuration as ``upgrade`` will leave it, without changing ``root``; raises SetupError."""
    steps = tuple(step for step in upgrade.steps if step.path.startswith(_RULES))
    if steps or upgrade.new != upgrade.old:
        config = _trial_config(root, replace(upgrade, steps=steps))
    else:
        config = current_config(root)
    require_valid_checks(config.catalogue)
    return config


def _trial_config(root: Path, upgrade: Upgrade) -> CountyConfig:
    """Return the configuration after applying ``upgrade`` to a copy of the schemas and profiles."""
    with tempfile.TemporaryDirectory() as name:
        trial = Path(name)
        for folder in _RULES:
            (trial / folder).mkdir(parents=True)
            if (root / folder).is_dir():
                shutil.copytree(root / folder, trial / folder, dirs_exist_ok=True)
        apply_upgrade(trial, upgrade)
        return load_config(root, rules=trial)


def plan_records(config: CountyConfig, as_of: date) -> RecordsUpgrade:
    """Return what becomes of the records in the publication log under ``config``."""
    county = walk_county(config)
    plans = _published_plans(config, county, as_of)
    return RecordsUpgrade(
        steps=tuple(step for plan in plans for step in plan.steps),
        errors=tuple(error for plan in plans for error in plan.errors),
        reread=tuple(table for plan in plans for table in plan.reread),
        doubts=tuple(doubt for plan in plans for doubt in plan.doubts),
        to_review=tuple(path for plan in plans for path in plan.to_review),
        to_purge=_to_purge(config, county, as_of),
        unconfirmed=_unconfirmed_lists(config, county),
    )


def _published_plans(config: CountyConfig, county: County, as_of: date) -> list[RecordsUpgrade]:
    """Return a plan for each village that has entries in the publication log."""
    log = config.root / LOG
    if not log.is_file():
        return []
    # This module loads the pages and the importer, which a county without publications does not need.
    from generator.admin.migrations.published_records import plan_published

    logged = log_by_folder(read_log(log.read_bytes())[0])
    content = config.display_path(config.settings.content)
    published = [
        (village, text) for village in county.villages if (text := logged.get(f"{content}/{village.folder}"))
    ]
    return plan_published(CheckJob(config, county.townships, as_of), published) if published else []


def _to_purge(config: CountyConfig, county: County, as_of: date) -> tuple[Finding, ...]:
    """Return the personal text in the public files, whether or not a publication has logged them."""
    gate = PrivacyGate(config, county.townships, as_of)
    leaks = [*gate.maskable_leaks(county.villages), *stored_people(gate, config, as_of)]
    return tuple(map(finding_of, leaks))


def _unconfirmed_lists(config: CountyConfig, county: County) -> tuple[Finding, ...]:
    """Return a warning for each list of an unconfirmed scheme, whether or not a publication has logged it."""
    reader = PackageReader(config)
    lists = (resource for village in county.villages for resource in reader.read_lists(village))
    return tuple(unconfirmed_lists(lists))

"""Builds the site of one village in memory, from a county's root folder."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path

from generator.check.registry import require_valid_checks
from generator.core.config.county_config import load_config
from generator.core.language import _, use_language
from generator.core.language.translate import lazy_messages
from generator.core.values.finding import SetupError
from generator.core.values.site import Site
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts
from generator.render.data.load_village import load_village, read_history
from generator.render.data.public_receipts import receipt_file
from generator.render.localised_sites import main_language
from generator.render.renderer import Renderer
from generator.render.village.period.receipt_list import receipt_paths
from generator.render.village.related_villages import SuperiorOffices
from generator.render.village_site import village_site


def load_site(root: Path, village: str | None, today: date | None = None) -> Site:
    """Return the site of ``village`` (slug, code or name; None for the first village).

    It is checked as of the setting ``as_of``, or else the end of its newest period, so that no clock is read.
    Outside a demo county, lists of persons show names only if ``today`` is within their display period.
    """
    config = load_config(root, needs_private=True)
    require_valid_checks(config.catalogue)
    county = walk_county(config)
    villages = [candidate for candidate in county.villages if candidate.kind in ("village", "community")]
    chosen = county.village_named(village) if village else next(iter(villages), None)
    if chosen is None:
        raise SetupError(_("Village “{village}” not found").format(village=village or ""))
    with lazy_messages():
        records = read_with_receipts(PackageReader(config), chosen, config)
        as_of = config.settings.as_of
        if as_of is None:
            ends = (resource.period.end for resource in records[0].resources)
            as_of = max(ends, default=config.settings.disclosure_start)
        village_data = load_village(
            records, config, as_of, read_history(chosen, config), today=today or date.min
        )
    village_data = replace(village_data, superiors=SuperiorOffices(county, config).of(chosen))
    with use_language(main_language(config.languages)):
        site = village_site(village_data, Renderer(root / "site_config" / "theme"))
    receipts = [receipt_file(config, path, stored) for path, stored in receipt_paths(village_data).items()]
    return site._replace(files=(*site.files, *receipts))

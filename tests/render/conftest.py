"""A small county to fill, and the sample county's villages, read once."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.core.config.county_config import CountyConfig
from generator.core.values.site import Site
from generator.render.data.village_data import VillageData
from tests.support.counties import sample_config
from tests.support.pages.drawing import SmallCounty, draw, open_village
from tests.support.pages.villages import VILLAGES


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    return SmallCounty(tmp_path)


@pytest.fixture(scope="session")
def config() -> CountyConfig:
    return sample_config()


@pytest.fixture(scope="session")
def books(config: CountyConfig) -> dict[str, VillageData]:
    return {name: open_village(config, name) for name in VILLAGES}


@pytest.fixture(scope="session")
def sites(books: dict[str, VillageData]) -> dict[str, Site]:
    # A copy has none of the answers that earlier tests asked for outside a site, without its terms.
    return {name: draw(replace(village_data)) for name, village_data in books.items()}

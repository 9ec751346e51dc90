"""Release sources: what lets the nights go on after a site was put back, and what does not."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.publish.releases.release_sources import (
    is_unchanged_since_rollback,
    save_rollback_source,
)
from tests.support.counties import changed, county_at
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

LOCK = "site_config/engine.lock"


def test_an_upgrade_of_the_program_leaves_a_site_that_was_put_back_where_it_is(tmp_path: Path):
    repo = Repo(tmp_path / "county")
    county_at(repo.root)
    repo.write(LOCK, "{}")
    repo.commit("起点")
    config = load_config(repo.root)
    save_rollback_source(config, tmp_path / "www")

    repo.write(LOCK, '{"engine": "0.2.0"}')
    repo.commit("升级程序")
    assert is_unchanged_since_rollback(config, tmp_path / "www")

    changed(repo.root, "site_config/county.yaml", ("name: ", "name:  "))
    repo.commit("改设置")
    assert not is_unchanged_since_rollback(config, tmp_path / "www")

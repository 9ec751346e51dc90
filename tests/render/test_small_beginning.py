"""A new county begins with the law's items; one that chose none keeps all of them in its lists."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.api import open_county
from generator.core.config.county_config import load_config
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.new_counties import QINGXI, init_county

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("small") / "county"
    init_county(root, *QINGXI)
    assert cunwu("new-village", "qingxi", "shan", "山村", "999901201000", "--root", root).returncode == 0
    return root


def test_a_new_county_lists_the_items_of_the_law_first_and_every_other_after_them(county: Path):
    config = load_config(county)

    (title, chosen), *others = config.item_groups(config.catalogue.latest())

    assert (title, len(chosen), chosen[0].name) == ("", 15, "finance")
    assert sum(len(items) for _title, items in others) == len(config.catalogue.versions) - 15
    assert {"consultation", "audit_result"} <= {item.name for item in chosen}


def test_a_county_that_chose_no_items_keeps_its_categories(county: Path):
    config = load_config(county)
    config = replace(config, settings=replace(config.settings, items=()))

    titles = [title for title, _items in config.item_groups(config.catalogue.latest())]

    assert titles == list(config.settings.categories.values())


@pytest.mark.soak
def test_a_silent_village_of_such_a_county_is_asked_for_the_basic_items(county: Path, tmp_path: Path):
    root = copy_whole(county, tmp_path / "county")
    settings = root / "site_config/county.yaml"
    settings.write_text(settings.read_text("utf-8").replace("\nitems:", "\n# items:"), "utf-8")

    cunwu("build", "--root", root, "--as-of", "2026-10-20")

    calendar = (root / "site/shan/calendar/index.html").read_text(encoding="utf-8")
    assert "该公开、还没公开" in calendar
    assert "dictionary/finance/" in calendar and "dictionary/debts/" not in calendar


def test_a_clone_without_the_lists_is_opened(county: Path, tmp_path: Path):
    clone = copy_whole(county, tmp_path / "clone")

    assert "shan" in open_county(clone).villages
    with pytest.warns(UserWarning, match="读不到补贴发放"):
        assert list(open_county(clone).tables("subsidy")) == []

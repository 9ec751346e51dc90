"""A new county begins with the four subjects; one that chose none keeps all of them in its lists."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

from generator.api import open_county
from generator.core.config.county_config import load_config
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.new_counties import QINGXI, init_county

pytestmark = pytest.mark.slow

FOUR_SUBJECTS = ["finance", "subsidy", "election", "village_rules"]


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("small") / "county"
    init_county(root, *QINGXI)
    assert cunwu("new-village", "qingxi", "shan", "山村", "999901201000", "--root", root).returncode == 0
    return root


def test_a_new_county_lists_the_four_subjects_first_and_every_other_item_after_them(county: Path):
    config = load_config(county)

    (title, chosen), *others = config.item_groups(config.catalogue.latest())

    assert (title, [item.name for item in chosen]) == ("", FOUR_SUBJECTS)
    assert sum(len(items) for _title, items in others) == len(config.catalogue.versions) - 4


def test_the_line_in_the_comment_makes_the_statutory_items_due(county: Path):
    settings = (county / "site_config/county.yaml").read_text("utf-8")
    edited = re.sub(r"\nitems: .*", "", settings).replace("\n# items: ", "\nitems: ")

    due = load_config(county, proposed=edited.encode()).settings.items

    assert len(due) == 15
    assert {*FOUR_SUBJECTS, "consultation", "audit_result", "cadre_pay"} <= set(due)


def test_a_village_that_is_added_later_is_not_overdue_on_its_first_day(county: Path):
    checked = cunwu("check", "--root", county, "--format", "json")

    assert (checked.returncode, "period-" in checked.stdout) == (0, False)


def test_a_county_that_chose_no_items_keeps_its_categories(county: Path):
    config = load_config(county)
    config = replace(config, settings=replace(config.settings, items=()))

    titles = [title for title, _items in config.item_groups(config.catalogue.latest())]

    assert titles == list(config.settings.categories.values())


def test_a_clone_without_the_lists_is_opened(county: Path, tmp_path: Path):
    clone = copy_whole(county, tmp_path / "clone")

    assert "shan" in open_county(clone).villages
    with pytest.warns(UserWarning, match="读不到补贴发放"):
        assert list(open_county(clone).tables("subsidy")) == []

"""A correction keeps all its authors, figures and rows, whatever held it back or was erased from it."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.copies import copy_whole
from tests.support.git.authors import key_at
from tests.support.publish.shown_county import AUGUST, ShownCounty

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def saved_county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    county = ShownCounty(tmp_path_factory.mktemp("whole"))
    county.begin()
    county.edit(AUGUST, "维修水渠", "付赵德柱押金（元）：3000")
    county.publish()
    return county.root.parent


@pytest.fixture
def county(saved_county: Path, tmp_path: Path) -> ShownCounty:
    copy_whole(saved_county, tmp_path)
    return ShownCounty(tmp_path)


@pytest.mark.parametrize(("text", "is_known"), [("：-3000", False), ("共 3000", True)])
def test_an_amount_is_unknown_once_a_figure_in_a_text_differs(county: ShownCounty, text: str, is_known: bool):
    county.edit(AUGUST, "：3000", text)
    county.commit()

    assert [
        correction["is_money_known"] for correction in county.corrections() if not correction["is_published"]
    ] == [is_known]


@pytest.mark.parametrize(("figure", "has_more"), [("8000", True), ("3000", False)])
def test_a_counted_amount_says_that_a_text_changed_too(county: ShownCounty, figure: str, has_more: bool):
    county.edit(AUGUST, "3000", figure)
    county.edit(AUGUST, "1000.00", "1001.00")
    county.commit()

    largest = county.corrections()[0]

    assert (largest["money"], largest["has_uncounted_figures"]) == ("1.00", has_more)


def test_an_edited_first_opening_is_shown_with_both_figures(county: ShownCounty):
    county.edit(AUGUST, "50000.00", "45000.00")
    county.publish()

    page = county.served("corrections/index.html")

    assert "50000元 → 45000元" in page.replace(",", "")
    assert "没有直接改动" not in page
    assert "上期结余带来" not in page
    assert county.corrections()[0]["money"] == "5000.00"


def test_a_correction_whose_only_difference_is_erased_stays(county: ShownCounty):
    key, names = county.root.parent / "key", county.root.parent / "names"
    county.write("site_config/allowed_signers", f"admin {key_at(key)[0]}")
    county.edit(AUGUST, "赵德柱", "郑小龙")
    county.publish()
    county.commit()
    names.write_text("赵德柱\n郑小龙\n", "utf-8")
    purge_options = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", key)
    county.run("privacy", "purge", "--value-from", names, *purge_options, "--yes")
    county.publish()

    page = county.served("corrections/index.html")

    assert [correction["kind"] for correction in county.corrections()].count("改动") == 2
    assert page.count("改动的地方后来作为个人信息清除了") == 1
    assert "赵德柱" not in page
    assert "郑小龙" not in page

"""A correction keeps all its authors, figures and rows, whatever held it back or was erased from it."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.git.authors import key_at
from tests.support.git.repositories import left_alone
from tests.support.publish.shown_county import AUGUST, VILLAGE, ShownCounty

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


@pytest.mark.soak
def test_an_account_that_pushed_while_its_village_was_kept_is_named(tmp_path: Path):
    county, store = ShownCounty(tmp_path), tmp_path / "county.git"
    county.begin()
    other, misnamed = f"{VILLAGE}/finance/2026-09.csv", f"{VILLAGE}/finance/2026-13.csv"
    county.write(other, (county.root / AUGUST).read_text("utf-8").splitlines(keepends=True)[0])
    county.publish()
    county.run("install-server", store, county.www, "--no-night")

    def push(account: str) -> None:
        county.commit()
        command = ["git", "-C", str(county.root), "push", "--quiet", str(store), "HEAD:main"]
        subprocess.run(command, env=left_alone() | {"CUNWU_USER": account}, capture_output=True, check=True)
        county.git("pull", "--quiet", str(store), "main")

    push("admin")
    county.edit(AUGUST, "1000.00", "9000.00")
    county.edit(AUGUST, "记-001,", "记-001,first")
    county.git("mv", other, misnamed)
    push("first")
    assert "41,000" not in county.served("finance/2026-08/index.html")
    county.git("mv", misnamed, other)
    push("second")

    assert [correction["author"] for correction in county.corrections()] == ["账号 first 推送"]
    (tmp_path / "name").write_text("first", "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--unsigned", "--yes")
    done = cunwu("privacy", "purge", "--value-from", tmp_path / "name", *why, cwd=county.root)
    assert done.returncode
    assert "账号或密钥名称" in done.stderr
    assert "写法不同" not in done.stderr


@pytest.mark.soak
@pytest.mark.parametrize(
    ("text", "is_known"), [("：8000", False), ("：-3000", False), ("：三千五", False), ("共 3000", True)]
)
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


@pytest.mark.soak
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


@pytest.mark.soak
def test_a_name_in_the_reason_of_an_earlier_purge_is_reported_to_stay(county: ShownCounty):
    key, names = county.root.parent / "key", county.root.parent / "names"
    county.write("site_config/allowed_signers", f"admin {key_at(key)[0]}")
    county.edit(AUGUST, "押金", "郑小龙押金")
    purge_arguments = (
        "privacy",
        "purge",
        "--kind",
        "name",
        "--role",
        "县管理员",
        "--key",
        key,
        "--value-from",
        names,
    )
    for name, reason in (("赵德柱", "郑小龙误写"), ("郑小龙", "误写姓名")):
        county.commit()
        names.write_text(name, "utf-8")
        done = cunwu(*purge_arguments, "--reason", reason, "--yes", cwd=county.root)

    assert "再清除也去不掉" in done.stderr
    assert "写法不同" not in done.stderr


@pytest.mark.soak
def test_a_record_that_is_edited_while_its_village_moves_is_not_called_withdrawn(county: ShownCounty):
    county.write("content/yunxi/township.yaml", 'name: 云溪镇\ncode: "999902000000"\n')
    county.edit(AUGUST, "1000.00", "1001.00")
    county.git("mv", VILLAGE, "content/yunxi/qingshi")

    output = county.publish()

    assert "1,001.00" in county.served("finance/2026-08/index.html")
    assert "撤下了" not in output

"""A publication loses nothing unannounced, logs only what it serves, and leaves a rollback in force."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log, state_after
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.publish.hooked_server import (
    COUNTY,
    LISTED,
    NEIGHBOUR,
    POSTED_LIST,
    HookedServer,
    published_server,
)
from tests.support.publish.shown_county import AUGUST, LEDGER, REGISTER, VILLAGE

pytestmark = pytest.mark.slow

MONTH, NEXT_DOOR = "qingshi/finance/2026-08/index.html", "zhuyuan/finance/2026-08/index.html"
OWN, NEIGHBOURS = f"{VILLAGE}/village.yaml", f"{NEIGHBOUR}/finance/2026-08.csv"


@pytest.fixture(scope="module")
def first(tmp_path_factory: pytest.TempPathFactory) -> Path:
    county = HookedServer(tmp_path_factory.mktemp("kept"))
    county.make()
    publish(county)
    return county.folder


@pytest.fixture
def county(first: Path, tmp_path: Path) -> HookedServer:
    copy_whole(first, tmp_path / "copy")
    return HookedServer(tmp_path / "copy")


def build(county: HookedServer) -> None:
    assert cunwu("build", "--workers", "1", cwd=county.root).returncode in (0, 1)


def publish(county: HookedServer, *options: str) -> str:
    """Do what the server's script does, in this process, and return what was said."""
    county.commit()
    build(county)
    done = cunwu("publish", county.www, "--if-changed", *options, cwd=county.root)
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


def logged(county: HookedServer, below: str) -> dict[str, str]:
    state = state_after(read_log((county.root / LOG).read_bytes())[0])
    return {path: digest for path, digest in state.items() if path.startswith(below)}


MISTAKES = {
    "key of the village": lambda county: county.append(OWN, 'household: "386"\n'),
    "slug of the neighbour": lambda county: county.edit(OWN, "slug: qingshi", "slug: zhuyuan"),
    "name of the file": lambda county: county.git("mv", AUGUST, AUGUST.replace("2026-08", "2026-80")),
}


@pytest.mark.parametrize("name", MISTAKES)
def test_a_mistake_leaves_pages_and_log_as_they_were_and_is_reported(county: HookedServer, name: str):
    before = logged(county, "content/")
    MISTAKES[name](county)

    output = publish(county)

    assert "请改好再推送" in output
    assert "维修水渠" in county.page(MONTH)
    assert "修剪竹林" in county.page(NEXT_DOOR)
    assert logged(county, "content/") == before
    assert "qingshi/" in county.page("index.html")
    assert not (county.www / "current/qinshi").exists()
    assert "以前的版本" in county.run("verify", county.www / "current")


def test_a_kept_village_loses_its_expired_list_and_leaves_when_it_is_dropped(county: HookedServer):
    county.git("rm", "-r", "--quiet", VILLAGE)
    county.edit(COUNTY, "2026-09-25", "2026-10-20")
    publish(county)
    pages = "".join(path.read_text("utf-8") for path in county.www.rglob("*.html"))
    assert "维修水渠" in county.page(MONTH)
    assert LISTED[0] not in pages

    output = publish(county, "--drop", "qingshi")

    assert "qingshi 有公开过的网页撤下了" in output
    assert not (county.www / "current/qingshi").exists()
    assert logged(county, VILLAGE) == {}
    county.verify()


def test_an_unregistered_list_of_a_kept_village_counts_as_withdrawn(county: HookedServer):
    MISTAKES["name of the file"](county)
    county.edit(REGISTER, POSTED_LIST, "")

    publish(county)

    page = county.page("qingshi/subsidy/2026Q2--elderly/index.html")
    assert LISTED[0] not in page
    assert "按现在读到的登记簿" in page
    assert "公示期已满" not in page
    assert [(kind, money) for title, kind, money in county.correction_summaries() if "津贴" in title] == [
        ("整份撤下", "250.00")
    ]
    county.verify()


def test_villages_that_exchange_their_addresses_keep_their_lists(county: HookedServer):
    MISTAKES["slug of the neighbour"](county)
    county.edit(f"{NEIGHBOUR}/village.yaml", "slug: zhuyuan", "slug: qingshi")

    publish(county)

    assert LISTED[0] in county.page("qingshi/subsidy/2026Q2--elderly/index.html")


def test_a_deleted_record_and_one_that_an_error_holds_back_are_named(county: HookedServer):
    county.git("rm", "--quiet", AUGUST)
    county.edit(NEIGHBOURS, "1000.00", "1000.0o")
    county.edit(NEIGHBOURS, "修剪竹林", "某某")

    output = publish(county)

    assert f"撤下了 1 份公开过的记录，写进更正记录：{AUGUST}" in output
    assert "/zhuyuan/finance/2026-08.csv 现在有错误" in output
    assert "金额共 1,000.00 元" in county.page("qingshi/corrections/index.html")


def test_a_village_that_was_not_built_stays_in_the_log_as_it_is_served(county: HookedServer):
    before = logged(county, VILLAGE)
    county.edit(AUGUST, "维修水渠", "电话 1391234" + "5670")
    county.edit(NEIGHBOURS, "修剪竹林", "补种竹苗")

    output = publish(county)

    assert "qingshi 的网页保持上一次公开的样子" in output
    assert "补种竹苗" in county.page(NEXT_DOOR)
    assert logged(county, VILLAGE) == before


@pytest.mark.parametrize(
    ("file", "old", "new"), [(AUGUST, "1000.00", "9000.00"), (COUNTY, "村务公开", "草稿")]
)
def test_a_site_built_from_an_edit_that_was_never_committed_is_refused(
    county: HookedServer, file: str, old: str, new: str
):
    county.edit(file, old, new)
    build(county)
    county.git("restore", file)

    done = cunwu("publish", county.www, cwd=county.root)

    assert done.returncode == 1
    assert "[site-outdated]" in done.stderr


def test_a_ledger_that_is_replaced_by_a_pointer_keeps_its_published_version(county: HookedServer):
    before = logged(county, VILLAGE)
    county.write(AUGUST, f"version https://git-lfs.github.com/spec/v1\noid sha256:{'ab' * 32}\nsize 120\n")

    publish(county)

    assert "维修水渠" in county.served("finance/2026-08/index.html")
    assert logged(county, VILLAGE) == before


@pytest.mark.parametrize(("file", "has_cache"), [(AUGUST, False), (COUNTY, True)])
def test_a_site_older_than_the_last_commit_is_refused(county: HookedServer, file: str, has_cache: bool):
    county.append(file, "\n")
    county.commit()
    if not has_cache:
        shutil.rmtree(county.root / "build")

    done = cunwu("publish", county.www, cwd=county.root)

    assert done.returncode == 1
    assert "[site-outdated]" in done.stderr


def test_a_rollback_holds_until_what_it_was_made_for_changes(county: HookedServer):
    county.write(AUGUST, LEDGER.replace("维修水渠", "写错的话"))
    publish(county)
    county.run("rollback", county.www)
    county.edit(NEIGHBOURS, "修剪竹林", "补种竹苗")

    assert "仍停在退回以后的样子" in publish(county)
    assert "写错的话" not in county.page(MONTH)
    assert "补种竹苗" in county.page(NEXT_DOOR)
    county.verify()
    county.git("mv", AUGUST, f"{AUGUST}.txt")
    assert "退回到此结束" not in publish(county)
    county.verify()
    county.git("mv", f"{AUGUST}.txt", AUGUST)
    county.write(AUGUST, LEDGER.replace("维修水渠", "改好的话"))
    assert "退回到此结束" in publish(county)
    assert "改好的话" in county.page(MONTH)
    county.verify()


@pytest.fixture
def server(standby: None, tmp_path_factory: pytest.TempPathFactory) -> HookedServer:
    return published_server(tmp_path_factory)


def test_a_rewind_or_deletion_of_the_main_branch_is_refused(server: HookedServer):
    for refspec in ("+HEAD~1:main", ":main"):
        done = server.attempt("origin", refspec)

        assert done.returncode != 0
        assert "主分支不能倒退" in done.stderr


def test_a_proposal_is_judged_again_when_the_main_branch_moves_onto_it(server: HookedServer):
    server.append(COUNTY, "titel: 写错的一行\n")
    server.commit()
    assert server.attempt("origin", "HEAD:refs/heads/draft").returncode == 0

    done = server.attempt("origin", "HEAD:main")
    server.follow()

    assert done.returncode != 0
    assert "titel" in done.stderr

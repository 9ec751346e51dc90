"""While the lists' repository cannot be reached, lists still expire, and nothing counts as corrected."""

from __future__ import annotations

import shutil
from dataclasses import astuple
from pathlib import Path

import pytest
from PIL import Image

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.common_options import CLOCK, effective_date
from generator.commands.terminal import TERMINAL
from generator.core.git.remote.push_outcome import Outcome
from generator.core.git.remote.receipt_refs import RECEIPTS
from generator.publish.deploy.deploy_county import deploy_county
from generator.publish.deploy.deploy_job import PROBLEMS_NOTE, DeployJob
from generator.publish.deploy.shown_private import lacks_what_was_shown
from tests.support.git.repositories import Repo
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import COUNTY, LISTED, NEIGHBOUR, POSTED_LIST, HookedServer
from tests.support.publish.shown_county import LIST, PERSONS, REGISTER

pytestmark = pytest.mark.slow

EARLIER, LATER = (f"qingshi/subsidy/{quarter}--elderly/index.html" for quarter in ("2026Q2", "2026Q1"))
LATER_ROWS = "content/qingxi/qingshi/subsidy/2026Q1--elderly.csv"


class Publisher(HookedServer):
    """One list is on display until 2026-10-05, one until 2026-10-25; a ledger has a receipt."""

    def deploy(self, road: str, address: str = "lists") -> tuple[Outcome, int]:
        self.commit()
        fresh = {"server": (), "gitea": ("private", "county/receipts")}
        for name in fresh.get(road, (*fresh["gitea"], "srv/www")):
            shutil.rmtree(self.folder / name, ignore_errors=True)
        job = DeployJob(
            self.root,
            self.www,
            effective_date(None, None),
            lists_address=address and str(self.folder / address),
            is_server=road == "server",
            is_pipeline=road != "server",
            is_staged=road == "staged",
        )
        return astuple(deploy_county(job, audit_step=AUDIT_STEP, clock=CLOCK, console=TERMINAL))

    def shows(self) -> tuple[bool, bool, bool]:
        has_receipt = any(self.www.glob("current/qingshi/receipts/*/*.jpg"))
        return LISTED[0] in self.page(EARLIER), LISTED[0] in self.page(LATER), has_receipt


def _unpublished(folder: Path) -> Publisher:
    county, lists = Publisher(folder), Repo(folder / "lists")
    county.make_small()
    county.write(LIST.replace("Q2", "Q1"), PERSONS)
    county.append(REGISTER, POSTED_LIST.replace("Q2", "Q1").replace("10-05", "10-25"))
    county.run("privacy", "seal")
    Image.new("RGB", (600, 400), "white").save(folder / "receipt.jpg")
    row = ("--village", "qingshi", "--item", "finance", "--period", "2026-08", "--row", "002")
    county.run("attach", folder / "receipt.jpg", *row, "--caption", "收据", "--looked-at")
    (receipt,) = (county.root / "receipts").rglob("*.jpg")
    lists.git(
        "update-ref",
        f"{RECEIPTS}{receipt.parent.name}/{receipt.name}",
        lists.git("hash-object", "-w", str(receipt)).strip(),
    )
    (county.root / "content_private").rename(lists.root / "content")
    lists.commit("名单")
    county.edit(COUNTY, "content_private", "../private/content")
    return county


def _make(folder: Path) -> None:
    county = _unpublished(folder)
    assert county.deploy("staged") == (Outcome.PUBLISHED, 0)
    assert county.shows() == (True, True, True)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Publisher:
    return Publisher(as_first_made(tmp_path_factory, _make))


@pytest.mark.parametrize(("road", "code", "stays"), [("staged", 0, False), ("server", 1, True)])
def test_a_list_expires_and_nothing_is_corrected(county: Publisher, capsys, road, code, stays):
    county.edit(COUNTY, "2026-09-25", "2026-10-06")

    assert county.deploy(road, "gone") == (Outcome.KEPT, code)
    assert county.shows() == (False, stays, stays)
    assert "公示已结束" in county.page(EARLIER)
    assert stays or "姓名暂时显示不了" in county.page(LATER)
    assert "令牌过期" in capsys.readouterr().err
    assert (county.root / PROBLEMS_NOTE).is_file() == (road == "staged")
    assert county.correction_summaries() == []
    county.verify()

    assert county.deploy(road)[1] == 0
    assert county.shows() == (False, True, True)
    assert not (county.root / PROBLEMS_NOTE).exists()
    assert county.correction_summaries() == []
    assert "暂无更正" in county.page("qingshi/corrections/index.html")
    county.verify()


def test_a_code_host_keeps_its_site_while_no_list_must_go(county: Publisher):
    logged = county.last_line()

    assert county.deploy("staged", "gone") == (Outcome.NOT_PUBLISHED, 1)
    assert county.last_line() == logged


def test_a_list_that_was_corrected_meanwhile_waits_and_other_villages_go_on(county: Publisher):
    copy = county.folder / "private"
    (copy / LATER_ROWS).write_text(PERSONS.replace("2.00,月,50.00,100", "4.00,月,50.00,200"), "utf-8")
    county.run("privacy", "seal")
    Repo(copy).git("checkout", ".")
    county.edit(f"{NEIGHBOUR}/finance/2026-08.csv", "修剪竹林", "修剪果树")

    assert county.deploy("server", "gone") == (Outcome.KEPT, 1)
    assert county.shows() == (True, True, True)
    assert "修剪果树" in county.page("zhuyuan/finance/2026-08/index.html")


def test_a_list_that_was_deleted_meanwhile_is_reported_once_that_is_known(county: Publisher):
    county.edit(COUNTY, "2026-09-25", "2026-10-06")
    county.deploy("staged", "gone")
    (county.folder / "lists" / LATER_ROWS).unlink()
    Repo(county.folder / "lists").commit("删去")

    county.deploy("staged")

    assert [(kind, money) for _title, kind, money in county.correction_summaries()] == [
        ("整份撤下", "250.00")
    ]


@pytest.mark.parametrize("lost", ["private", "county/receipts"])
def test_lists_alone_or_receipts_alone_need_their_repository(county: Publisher, lost: str):
    lists = county.folder / "private/content"
    assert not lacks_what_was_shown(county.root, lists)

    shutil.rmtree(county.folder / lost)

    assert lacks_what_was_shown(county.root, lists)


def test_a_first_list_without_the_secret_fails_the_run_and_is_no_correction(tmp_path: Path, capsys):
    county = _unpublished(tmp_path)

    _outcome, code = county.deploy("staged", "")

    assert code == 1 or (county.root / PROBLEMS_NOTE).is_file()
    assert "没有 CUNWU_PRIVATE" in capsys.readouterr().err
    assert county.deploy("staged") == (Outcome.PUBLISHED, 0)
    assert county.shows()[:2] == (True, True)
    assert county.correction_summaries() == []
    county.verify()


def test_a_list_that_is_pushed_late_is_not_shown_again(tmp_path: Path):
    county = _unpublished(tmp_path)
    lists = Repo(county.folder / "lists")
    lists.git("rm", "--quiet", LATER_ROWS)
    lists.commit("还没有送到")
    county.deploy("gitea")
    lists.git("revert", "--no-edit", "HEAD")

    county.deploy("gitea")

    assert county.shows() == (True, True, True)
    assert county.correction_summaries() == []

"""While the newest commits are refused, lists and allowances still expire, and nothing else changes."""

from __future__ import annotations

import os
import shutil
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch

import pytest
from PIL import Image

from generator.core.git.remote.receipt_refs import RECEIPTS
from generator.core.values.finding import Severity
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.privacy.allowlist import FILE as ALLOWLIST
from generator.privacy.leaks import Leak
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.publish.deploy.deploy_job import PROBLEMS_NOTE
from generator.publish.site_size import HOST_LIMITS
from generator.render.data import load_village
from tests.support.git.repositories import Repo
from tests.support.ocr.models import MODELS
from tests.support.ocr.photographs import printed
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import COUNTY, LISTED, NEIGHBOUR, POSTED_LIST, HookedServer
from tests.support.publish.shown_county import AUGUST, LIST, PERSONS, REGISTER, VILLAGE

pytestmark = pytest.mark.slow

ROADS = {"staged": ("CI", "CUNWU_STAGED"), "gitea": ("CI",)}
EARLIER, LATER = (f"qingshi/subsidy/{quarter}--elderly/index.html" for quarter in ("2026Q2", "2026Q1"))
LEDGER, PAGE = f"{NEIGHBOUR}/finance/2026-08.csv", "zhuyuan/finance/2026-08/index.html"
MOBILE = "1391234" + "5670"
STILL_ONLINE = "期满的名单还在网上，没能撤下"


class Host(HookedServer):
    """One list is on display until 2026-10-05, one until 2026-10-25; a ledger has a receipt."""

    def send(self) -> None:
        self.commit()
        self.git("push", "--quiet", "--force", "origin", "main")

    def deploy(self, road: str, day: int, code: int, branch: str = "main", *, verifies: bool = True) -> str:
        """Publish on that day of October, from a new clone."""
        for folder in (self.work.parent, *[self.www] * (road == "staged")):
            shutil.rmtree(folder, ignore_errors=True)
        self.git("clone", "--quiet", "--no-local", "--branch", branch, str(self.store), str(self.work))
        variables = dict.fromkeys(ROADS[road], "1") | {"CUNWU_PRIVATE": str(self.folder / "private")}
        with patch("generator.commands.common_options.datetime", wraps=datetime) as clock:
            clock.now.return_value = datetime(2026, 10, day, tzinfo=UTC)
            with patch.dict(os.environ, variables):
                done = self.on_server("deploy", self.www)
            output = done.stdout + done.stderr
            assert done.returncode == code, output
            if verifies and (code == 0 or "只撤下了" in output):
                self.verify()
        return output

    def shows(self) -> tuple[bool, bool, bool]:
        has_receipt = any(self.www.glob("current/qingshi/receipts/*/*.jpg"))
        return LISTED[0] in self.page(EARLIER), LISTED[0] in self.page(LATER), has_receipt

    def is_uncorrected(self) -> bool:
        pages = (self.page(f"{slug}/corrections/index.html") for slug in ("qingshi", "zhuyuan"))
        return all("暂无更正" in page for page in pages)


def add_phone_number(county: Host) -> None:
    county.edit(LEDGER, "修剪竹林", f"修剪竹林{MOBILE}")


def attach_receipt(county: Host, slug: str) -> None:
    """Attach the picture receipt.jpg to a row of the village, and store it in the private repository."""
    lists = Repo(county.folder / "private")
    row = ("--village", slug, "--item", "finance", "--period", "2026-08", "--row", "002")
    county.run("attach", county.folder / "receipt.jpg", *row, "--caption", "收据", "--looked-at")
    for receipt in (county.root / "receipts").rglob("*.jpg"):
        blob = lists.git("hash-object", "-w", str(receipt)).strip()
        lists.git("update-ref", f"{RECEIPTS}{receipt.parent.name}/{receipt.name}", blob)


def allow_mobile(county: Host, file: str, until: str) -> None:
    entry = f'file: "{file}", kind: mobile, until: {until}, reason: 值班, role: 主任'
    county.write(ALLOWLIST, f"allow: [{{{entry}}}]")


def purge_listed_name(county: Host) -> None:
    lists = Repo(county.folder / "private")
    # A purge runs in a clone, which has no receipts.
    lists.git("update-ref", "-d", lists.git("for-each-ref", "--format=%(refname)", RECEIPTS).strip())
    (county.folder / "name").write_text(f"{LISTED[0]}\n", "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", county.key, "--yes")
    county.run("privacy", "purge", "--root", lists.root, "--value-from", county.folder / "name", *why)
    county.run("privacy", "seal")


def _make(folder: Path) -> None:
    county, lists = Host(folder), Repo(folder / "private")
    county.make_small()
    county.edit(LEDGER, "修剪竹林", "赵德柱修剪竹林")
    county.write(LIST.replace("Q2", "Q1"), PERSONS)
    county.append(REGISTER, POSTED_LIST.replace("Q2", "Q1").replace("10-05", "10-25"))
    county.run("privacy", "seal")
    Image.new("RGB", (600, 400), "white").save(folder / "receipt.jpg")
    attach_receipt(county, "qingshi")
    (county.root / "content_private").rename(lists.root / "content")
    lists.commit("名单")
    county.edit(COUNTY, "content_private", "../private/content")
    county.edit(COUNTY, 'as_of: "2026-09-25"\n', "")
    Repo(county.store, bare=True)
    county.git("remote", "add", "origin", str(county.store))
    county.send()
    county.git("tag", "sound")
    county.deploy("staged", 1, 0)
    assert county.shows() == (True, True, True)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Host:
    return Host(as_first_made(tmp_path_factory, _make))


def test_a_list_expires_and_nothing_of_the_refused_commit_is_published(county: Host):
    add_phone_number(county)
    county.edit(LEDGER, "修剪", "砍伐")
    county.send()

    county.deploy("staged", 6, 0)

    assert county.shows() == (False, True, True)
    assert "修剪" in county.page(PAGE)
    assert county.is_uncorrected()
    assert county.page(LOG) == (county.root / LOG).read_text("utf-8")
    assert (county.work / PROBLEMS_NOTE).is_file()
    assert not (county.work / "site").exists()

    county.git("restore", "--source", "sound", "--", ".", f":!{LOG}")
    county.send()
    county.deploy("staged", 7, 0)

    assert county.shows() == (False, True, True)
    assert county.is_uncorrected()


@pytest.mark.parametrize(("road", "code", "is_withdrawn"), [("staged", 0, False), ("gitea", 1, True)])
def test_a_number_leaves_the_site_with_its_allowance(county: Host, road: str, code: int, is_withdrawn: bool):
    add_phone_number(county)
    allow_mobile(county, LEDGER, "2026-12-31" if is_withdrawn else "2026-10-02")
    county.send()
    county.deploy(road, 2, 0)
    if is_withdrawn:
        county.git("rm", "--quiet", ALLOWLIST)
        county.send()

    # The village's corrections leave the site with it, which a verification reports.
    county.deploy(road, 3, code, verifies=False)

    assert not (county.www / "current/zhuyuan").exists()
    assert county.shows() == (True, True, True)


def test_a_custom_page_leaves_the_site_with_its_allowance(county: Host):
    county.write("docs/duty.md", f"# 防汛值班\n\n{MOBILE}\n")
    county.write("mkdocs.yml", "site_name: 村务公开\nplugins: [cunwu]\nnav: [duty.md]\n")
    allow_mobile(county, "**/duty**", "2026-10-05")
    county.send()
    county.deploy("gitea", 2, 0, verifies=False)
    assert MOBILE in county.page("duty/index.html")

    county.deploy("gitea", 6, 1)

    assert not (county.www / "current/duty").exists()
    assert county.shows() == (False, True, True)


@pytest.mark.parametrize(("road", "code"), [("staged", 0), ("gitea", 1)])
@pytest.mark.usefixtures("system_tools")
def test_a_receipt_leaves_the_site_with_its_allowance(county: Host, road: str, code: int):
    printed([[f"电话 {MOBILE}"]], (400,)).save(county.folder / "receipt.jpg")
    attach_receipt(county, "zhuyuan")
    county.append(COUNTY, f"ocr_models: {MODELS}\n")
    allow_mobile(county, "receipts/**", "2026-10-05")
    county.send()
    county.deploy(road, 2, 0, verifies=False)
    assert any(county.www.glob("current/zhuyuan/receipts/*/*.jpg"))

    county.deploy(road, 6, code)

    assert county.shows() == (False, True, True)
    assert not any(county.www.glob("current/zhuyuan/receipts/*/*.jpg"))


def test_a_code_host_loses_a_village_in_whose_pages_a_newer_scan_finds_a_leak(county: Host, monkeypatch):
    def newer_scan(_gate, village, _files):
        return [Leak(PAGE, "mobile", Severity.ERROR)] if village.slug == "zhuyuan" else []

    monkeypatch.setattr(PrivacyGate, "leaks_of_files", newer_scan)
    monkeypatch.setattr("generator.publish.deploy.last_publication.engine_version", lambda: "99.0")

    county.deploy("staged", 2, 0)

    assert not (county.www / "current/zhuyuan").exists()
    assert county.shows() == (True, True, True)


LOSSES = {
    "mistyped slug": lambda county: county.edit(f"{VILLAGE}/village.yaml", "slug: qingshi", "slug: qinshi"),
    "mistyped period": lambda county: county.git("mv", AUGUST, AUGUST.replace("2026-08", "2026-80")),
}


@pytest.mark.parametrize("name", LOSSES)
def test_a_code_host_gets_no_site_that_has_lost_pages_by_mistake(county: Host, name: str):
    LOSSES[name](county)
    county.send()

    assert "--drop qingshi" in county.deploy("staged", 2, 1)
    assert not (county.www / "current").exists()


def test_a_list_expires_on_a_code_host_while_its_village_s_folder_is_missing(county: Host):
    county.git("rm", "-r", "--quiet", VILLAGE)
    county.send()

    county.deploy("staged", 6, 0)

    assert county.shows() == (False, True, True)


def test_a_code_host_withdraws_a_dropped_village(county: Host):
    county.git("rm", "-r", "--quiet", VILLAGE)
    with patch("generator.commands.common_options.datetime", wraps=datetime) as clock:
        clock.now.return_value = datetime(2026, 10, 3, tzinfo=UTC)
        county.publish("--drop", "qingshi", "--push")
    county.deploy("staged", 3, 0)

    assert not (county.www / "current/qingshi").exists()


def test_a_run_that_is_refused_after_its_build_leaves_no_list_for_the_cache(county: Host):
    county.append(COUNTY, "size_limit_mb: 1\nlanguages: [zh-Hans, zh-Hant, en]\n")
    county.send()

    assert "site-too-large" in county.deploy("gitea", 2, 1)
    assert not (county.work / "site" / EARLIER).exists()


@pytest.fixture
def full_host(county: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make even the site that ``county`` has already published too large."""
    monkeypatch.setenv("CUNWU_PAGES", "github")
    monkeypatch.setitem(HOST_LIMITS, "github", HOST_LIMITS["github"]._replace(megabytes=0))


@pytest.mark.usefixtures("full_host")
def test_an_erasure_is_published_on_a_site_that_is_beyond_its_host_s_limit(county: Host):
    purge_listed_name(county)
    county.send()

    county.deploy("staged", 2, 0)

    assert county.shows()[:2] == (False, False)


def test_a_refused_commit_deploys_nothing_on_the_last_day_of_a_list(county: Host):
    add_phone_number(county)
    county.send()

    county.deploy("staged", 5, 1)

    assert not (county.www / "current").exists()


def test_what_was_erased_meanwhile_is_not_published_again(county: Host):
    assert "赵德柱" in county.page(PAGE)
    (receipt,) = (county.root / "receipts").rglob("*.jpg")
    county.run("attach", "--erase", receipt.stem, "--reason", "有个人信息")
    county.commit()
    (county.folder / "name").write_text("赵德柱\n", "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", county.key, "--yes")
    county.run("privacy", "purge", "--value-from", county.folder / "name", *why)
    add_phone_number(county)
    county.send()

    county.deploy("staged", 6, 0)

    assert county.shows() == (False, True, False)
    assert "赵德柱" not in county.page(PAGE)
    assert "purge" in [entry.kind for entry in read_log((county.root / LOG).read_bytes())[0]]


def test_a_name_that_was_purged_from_the_lists_is_not_published_again(county: Host):
    purge_listed_name(county)
    add_phone_number(county)
    county.send()

    county.deploy("staged", 6, 0)

    assert county.shows()[:2] == (False, False)


def test_a_record_that_crashes_the_build_keeps_no_list_on_a_code_host(county: Host, monkeypatch):
    def crash(village, config, *rest, sound=load_village.village_data):
        assert "砍伐" not in (config.root / LEDGER).read_text("utf-8")
        return sound(village, config, *rest)

    monkeypatch.setattr(load_village, "village_data", crash)
    county.edit(LEDGER, "修剪", "砍伐")
    county.send()

    assert "公开过的网页会丢失" in county.deploy("staged", 6, 0)
    assert county.shows() == (False, True, True)
    assert county.page(LOG).count("\n") == 2


def test_a_run_that_cannot_push_its_log_says_that_the_list_is_still_online(county: Host):
    county.git("--git-dir", str(county.store), "config", "receive.maxInputSize", "1")

    assert STILL_ONLINE in county.deploy("staged", 6, 1)


@pytest.mark.parametrize(
    ("checkout", "code", "reason"), [("-b draft", 3, "git switch main"), ("main", 1, "[list-over]")]
)
def test_cunwu_publish_removes_expired_lists_although_it_refuses(
    county: Host, checkout: str, code: int, reason: str
):
    county.deploy("gitea", 1, 0)
    work = Repo(county.work)
    work.git("checkout", "--quiet", *checkout.split())
    if checkout != "main":
        work.write(LEDGER, (work.root / LEDGER).read_text("utf-8").replace("修剪竹林", "草稿"))
        work.commit()
    pushed = work.git("ls-remote", "origin")

    with patch("generator.commands.common_options.datetime", wraps=datetime) as clock:
        clock.now.return_value = datetime(2026, 10, 6, tzinfo=UTC)
        done = county.on_server("publish", county.www)

    assert done.returncode == code, done.stderr
    assert reason in done.stderr
    assert county.shows() == (False, True, True), done.stderr
    assert "草稿" not in county.page(PAGE)
    assert work.git("show", f"main:{LOG}") == county.page(LOG).strip()
    assert work.git("ls-remote", "origin") == pushed


def test_a_run_on_a_draft_removes_expired_lists_and_logs_that_on_the_main_branch(county: Host):
    county.deploy("gitea", 1, 0)
    county.edit(LEDGER, "修剪竹林", "草稿")
    county.commit()
    county.git("push", "--quiet", "origin", "HEAD:refs/heads/draft")

    county.deploy("gitea", 6, 1, "draft")

    assert county.shows()[:2] == (False, True)
    assert "草稿" not in county.page(PAGE)
    assert county.git("show", f"origin/main:{LOG}").strip() == county.page(LOG).strip()
    assert Repo(county.work).git("rev-parse", "draft") == county.git("rev-parse", "origin/draft").strip()
    county.deploy("gitea", 7, 0)


@pytest.mark.usefixtures("full_host")
def test_a_list_expires_on_a_site_that_is_beyond_its_host_s_limit(county: Host):
    county.edit(LEDGER, "修剪", "砍伐")
    county.send()

    county.deploy("staged", 6, 0)

    assert county.shows() == (False, True, True)
    assert "砍伐" not in county.page(PAGE)
    assert (county.work / PROBLEMS_NOTE).is_file()

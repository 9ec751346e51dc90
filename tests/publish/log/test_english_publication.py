"""An English county's downloads and commits, and the reminder to give a correction's reason."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from generator.publish.log.log_file import commit_lines
from generator.publish.private_pages import files_with_persons
from tests.support.cli import chinese_in
from tests.support.english_county import ELECTION, LEDGER, PAYEES, VILLAGE, EnglishCounty

pytestmark = pytest.mark.slow

OCTOBER = f"{VILLAGE}/finance/2026-10.csv"
CORRECTED = LEDGER.replace("3200", "2300")


@pytest.fixture(scope="module")
def online(tmp_path_factory: pytest.TempPathFactory) -> EnglishCounty:
    county = EnglishCounty(tmp_path_factory.mktemp("english"))
    county.write(OCTOBER, LEDGER)
    county.write(f"{VILLAGE}/election/2026-09-20.yaml", ELECTION)
    county.import_list(PAYEES, "--display", "--against", "850")
    county.git("add", "--all")
    county.git("commit", "-m", "Add records")
    county.run("build", "--workers", "1")
    county.run("--lang", "zh-Hans", "publish", "../www")
    commit_lines(county.root, 1)
    return county


@pytest.fixture
def hooked(online: EnglishCounty) -> Iterator[EnglishCounty]:
    tip = online.git("rev-parse", "HEAD").strip()
    online.git("config", "--unset", "core.hooksPath")
    yield online
    online.git("config", "core.hooksPath", "none")
    online.git("reset", "--hard", tip)


def served(county: EnglishCounty, path: str) -> str:
    return (county.root / "../www/current" / path).read_text("utf-8-sig")


def test_only_the_english_page_links_to_the_english_download(online: EnglishCounty):
    link = "qingshi/data/finance-2026-10.en.csv"

    assert f'"../../../../{link}"' in served(online, "en/qingshi/finance/2026-10/index.html")
    assert link not in served(online, "qingshi/finance/2026-10/index.html")


def test_an_english_download_has_the_rows_without_chinese(online: EnglishCounty):
    text = served(online, "qingshi/data/finance-2026-10.en.csv")

    assert "income,expense,balance" in text
    assert "3200.00,56800.00" in text
    assert chinese_in(text) == []


def test_a_lists_english_download_has_only_its_totals(online: EnglishCounty):
    text = served(online, "qingshi/data/subsidy-2026q3-farmland.en.csv")

    assert "amount,all,850.00" in text
    assert "Zhang" not in text


def test_a_lists_english_download_is_kept_out_of_the_same_copies_as_the_original(online: EnglishCounty):
    names = {path.name for path in files_with_persons(online.root / "site", ["subsidy"])}

    assert {"subsidy-2026q3-farmland.csv", "subsidy-2026q3-farmland.en.csv"} <= names


def test_the_site_verifies(online: EnglishCounty):
    assert "Error" not in online.run("verify", "../www/current", code=0)


def test_commit_subjects_follow_the_county_and_not_the_user(online: EnglishCounty):
    subjects = online.git("log", "--format=%s") + online.git("-C", "../county-private", "log", "--format=%s")

    assert subjects.startswith("Register publication 1")
    assert chinese_in(subjects) == []


@pytest.mark.parametrize(
    ("text", "message"),
    [(CORRECTED, "Fix\n\nCorrection-Reason: A typo"), (LEDGER.replace("3200", "3200.00"), "Reformat")],
    ids=["reason", "same values"],
)
def test_there_is_no_reminder_if_no_reason_is_missing(hooked: EnglishCounty, text: str, message: str):
    hooked.git("add", hooked.write(OCTOBER, text))

    assert "reason" not in hooked.run("privacy", "scan", "--message", hooked.write("../message", message))


def test_a_reason_in_gbk_needs_no_reminder(hooked: EnglishCounty):
    hooked.git("add", hooked.write(OCTOBER, CORRECTED))
    message = hooked.root / "../message"
    message.write_bytes("更正\r\n\r\n更正原因: 金额抄错了\r\n".encode("gbk"))

    assert "reason" not in hooked.run("privacy", "scan", "--message", message)


def test_a_reason_in_the_register_needs_no_reminder(hooked: EnglishCounty):
    hooked.write(OCTOBER, CORRECTED)
    hooked.run("register", "qingshi", "finance", "2026-10", "--correction", "A typo")
    hooked.git("add", "--all")

    assert "reason" not in hooked.run("privacy", "scan", "--message", hooked.write("../message", "Fix"))


def test_the_downloads_of_a_documents_lists_have_english_labels(online: EnglishCounty):
    page = served(online, "en/qingshi/election/2026-09-20/index.html")
    labels = re.findall(r"download>(?!Download )([^<]+) \(CSV\)<", page)

    assert len(labels) == 2
    assert chinese_in("".join(labels)) == []

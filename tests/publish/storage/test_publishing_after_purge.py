"""A county can publish and verify its site after a purge."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.publish.storage.release_folders import files_below
from tests.support.english_county import VILLAGE, EnglishCounty
from tests.support.git.repositories import allow, make_key
from tests.support.languages import speak

pytestmark = pytest.mark.slow

ALLOWED = "site_config/allowed_signers"
NAME = "Harold Pemberton"
OPENING = "date,description,income,expense\n2026-10-01,Opening balance,900,\n"
MEETING = "topic: A collection\nmeeting_date: 2026-09-20\nresolution: Hold a collection at the hall.\n"


@pytest.fixture
def county(tmp_path: Path) -> EnglishCounty:
    county = EnglishCounty(tmp_path)
    county.write(f"{VILLAGE}/finance/2026-10.csv", f"{OPENING}2026-10-07,Gravel,,100\n")
    return county


def add_signer(county: EnglishCounty) -> tuple[str, Path]:
    """Commit an allowed key, and return the options that sign a purge with it."""
    key = make_key(county.root.parent)
    allow(county.root / ALLOWED, "admin", key)
    county.commit("Add a signer")
    return "--key", key


def publish(county: EnglishCounty) -> Path:
    """Commit, publish and verify the county, and return the folder of its site."""
    county.commit("Update the records")
    county.run("build", "--workers", "1")
    county.run("publish", "../www")
    county.commit("Update the log")
    county.run("verify", "../www/current")
    return county.root.parent / "www/current"


def purge(county: EnglishCounty, value: str, *options: str | Path, code: int = 0) -> str:
    why = ("--kind", "name", "--role", "Administrator", "--reason", "Mistake")
    value_file = county.write("../value", value)
    return county.run("privacy", "purge", "--value-from", value_file, *why, "--yes", *options, code=code)


def files_with(site: Path, text: str) -> set[str]:
    return {path for path in files_below(site) if text.encode() in (site / path).read_bytes()}


def test_a_value_that_is_left_only_in_the_log_gets_no_second_record(county: EnglishCounty):
    speak(county.root, "en")
    county.write(f"{VILLAGE}/meeting/2026年9月20日--edith-crowther-leukaemia.yaml", MEETING)
    signing = add_signer(county)
    publish(county)
    purge(county, "Edith Crowther", *signing, code=1)
    site = publish(county)
    head = county.git("rev-parse", "HEAD")

    report = purge(county, "Edith Crowther", *signing, code=1)

    assert county.git("rev-parse", "HEAD") == head
    assert files_with(site, "crowther") == {"disclosure-log.jsonl", "qingshi/corrections/replaced.json"}
    assert "disclosure-log.jsonl" in report
    assert "corrections/replaced.json" in report


def test_an_unsigned_purge_is_accepted_only_from_before_the_first_signer(county: EnglishCounty):
    speak(county.root, "en")
    county.write(f"{VILLAGE}/finance/2026-10.csv", f"{OPENING}2026-10-06,Paid to {NAME},,300\n")
    publish(county)
    purge(county, NAME, "--unsigned")
    publish(county)
    county.git("branch", "early")

    add_signer(county)

    assert "qingshi/corrections/index.html" in files_with(publish(county), "Mistake")

    county.git("switch", "early")
    (record,) = county.root.glob("purges/*.json")
    county.write("purges/2026-01-01-1.json", record.read_text("utf-8").replace("Mistake", "Forged"))
    county.commit("Add a record on a branch without signers")
    county.git("merge", "--no-edit", "main")

    warnings = [line for line in county.run("verify").splitlines() if "[purge-unsigned]" in line]
    assert [record.name in line for line in warnings] == [True]


def test_a_purge_explains_a_second_ledger_that_has_the_name_in_its_file_name(county: EnglishCounty):
    payee = "吴春梅"
    opening = OPENING.replace("900", "700")
    ledger = f"{VILLAGE}/finance/2026-10 {payee}大病救助专户.csv"
    county.write(ledger, f"{opening}2026-10-06,Paid to {payee},,300\n")
    signing = add_signer(county)
    assert list(publish(county).glob("qingshi/finance/2026-10--book-*"))

    purge(county, payee, *signing)

    assert files_with(publish(county), payee) == set()

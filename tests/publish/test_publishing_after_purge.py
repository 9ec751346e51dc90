"""A county can publish and verify its site after a purge."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.english_county import VILLAGE, EnglishCounty
from tests.support.git.repositories import allow, make_key

ALLOWED = "site_config/allowed_signers"
NAME = "Harold Pemberton"
OPENING = "date,description,income,expense\n2026-10-01,Opening balance,900,\n"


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
    files = (path for path in site.rglob("*") if path.is_file())
    return {path.relative_to(site).as_posix() for path in files if text.encode() in path.read_bytes()}


@pytest.mark.parametrize(
    ("file_name", "payee", "value", "is_removed"),
    [
        ("2026-10 cash.csv", NAME, NAME, False),
        ("2026年10月现金日记账（终稿）.csv", NAME, NAME, True),
        ("2026-10 吴春梅大病救助专户.csv", "吴春梅", "吴春梅", False),
        ("2026-10 吴春梅大病救助专户.csv", "the hospital", "吴春梅", False),
        ("2026-10 吴春梅大病救助专户.csv", "吴春梅", "吴春梅", True),
    ],
    ids=["edited", "other words, removed", "edited and renamed", "only renamed", "named, removed"],
)
def test_a_purge_explains_a_second_ledger(
    county: EnglishCounty, file_name: str, payee: str, value: str, is_removed: bool
):
    ledger = f"{VILLAGE}/finance/{file_name}"
    county.write(ledger, f"{OPENING}2026-10-06,Paid to {payee},,300\n")
    signing = add_signer(county)
    assert list(publish(county).glob("qingshi/finance/2026-10--book-*"))

    purge(county, value, *signing, *(("--file", ledger) if is_removed else ()))

    assert files_with(publish(county), value) == set()

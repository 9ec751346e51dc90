"""An allowance for a record lets pages show that record's numbers, and no other number of their kind."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from unittest.mock import Mock

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.site import File
from generator.privacy.allowed_in_pages import page_allowances
from generator.privacy.allowlist import load_allowances
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.privacy.scan.scan_folder import scan_output
from generator.publish.steps.publish_options import publish_options
from generator.read.folders.find_files import walk_county
from tests.support.counties import county_at, written
from tests.support.git.repositories import Repo

DAY = date(2026, 10, 20)
LEDGERS = "content/dong/xi/finance"
ALLOWED = f"""allow:
  - {{file: {LEDGERS}/2026-09.csv, kind: mobile, column: description, reason: On duty, role: Head}}
  - {{file: {LEDGERS}/2026-08.csv, kind: mobile, until: 2026-10-19, reason: On duty, role: Head}}
"""
CURRENT, EARLIER, OTHER_COLUMN, EXPIRED, UNKNOWN = (f"1391234567{digit}" for digit in range(5))


@pytest.fixture(scope="module")
def root(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = county_at(tmp_path_factory.mktemp("county"))
    written(root, "site_config/privacy_allow.yaml", ALLOWED)
    written(root, f"{LEDGERS}/2026-08.csv", f"date,description\n2026-08-03,Call {EXPIRED}\n")
    written(
        root,
        f"{LEDGERS}/2026-09.csv",
        f"date,description,remarks\n2026-09-03,Call {EARLIER},Call {OTHER_COLUMN}\n",
    )
    repo = Repo(root)
    repo.git("add", "--all")
    repo.commit_at("2026-10-01T12:00:00+08:00", "Ledgers")
    return written(root, f"{LEDGERS}/2026-09.csv", "date,description\n2026-09-03,Call 139-1234-5670\n")


@pytest.mark.parametrize(
    ("number", "is_refused"),
    [(CURRENT, False), (EARLIER, False), (OTHER_COLUMN, True), (EXPIRED, True), (UNKNOWN, True)],
    ids=["current", "earlier version", "other column", "expired allowance", "in no record"],
)
def test_pages_may_show_only_the_numbers_of_allowed_cells(
    root: Path, tmp_path: Path, number: str, is_refused: bool
):
    config = load_config(root)
    county = walk_county(config)
    gate = PrivacyGate(config, county.townships, DAY)
    allowances = page_allowances(load_allowances(root), config, county.villages, DAY)
    page = f"<p>Call {number}</p>"
    written(tmp_path, "corrections/index.html", page)
    written(tmp_path, "xi/index.html", f"<p>Call {CURRENT}</p>")

    of_village = gate.leaks_of_files(county.village_named("xi"), [File("xi/index.html", page.encode())])
    of_site = allowances.keep(scan_output(tmp_path), lambda name: (tmp_path / name).read_bytes(), frozenset())

    assert [leak.file for leak in of_village] == (["xi/index.html"] if is_refused else [])
    assert [leak.file for leak in of_site] == (["corrections/index.html"] if is_refused else [])


def test_an_allowance_does_not_excuse_another_number_in_a_page_s_address(root: Path, tmp_path: Path):
    page = f"xi/{UNKNOWN}/index.html"
    written(tmp_path, page, f"<p>Call {EXPIRED}</p>")
    options = publish_options(load_config(root), None, False, clock=Mock(today=lambda: DAY), console=Mock())

    assert [leak.kind for leak in options.scan(tmp_path, {page})] == ["mobile", "mobile"]

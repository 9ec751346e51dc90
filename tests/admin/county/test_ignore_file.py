"""A county's .gitignore hides stray tables, but no table that belongs in the repository."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.county.create_repository import EngineVersion, county_files
from generator.admin.county.ignore_file import FILE, ignore_rules, upgraded_ignore_rules
from generator.admin.migrations.upgrade_files import FileAction, apply_upgrade, plan_upgrade
from generator.core.config.engine_version import engine_version
from tests.support.git.released_counties import unpack_county
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county

STRAY = [
    "2026Q3.csv",
    "LIST.CSV",
    "export.Xlsx",
    "inbox/2026/list.tsv",
    "old/content/list.xls",
    "site_config/villages.csv",
    "notice.DOCX",
    "notice.wps",
    "ledger.et",
    "content/a/b/finance/~$2026-10.csv",
    "content_private/a/b/subsidy/2026Q3.csv",
]
COMMITTED = [
    "content/a/b/finance/2026-10.csv",
    "content/a/b/finance/2026-11.CSV",
    # The commit hook explains what to do with a workbook among the records.
    "content/a/b/finance/2026-12.xlsx",
    "content/_county/publications.csv",
    "docs/forms/application.docx",
    "site_config/pages/prices.csv",
    "csv.md",
]


def committed(root: Path, paths: list[str]) -> list[str]:
    """Return those of ``paths`` that git does not ignore."""
    ignored = Repo(root).attempt("check-ignore", "--no-index", "--", *paths).stdout.splitlines()
    return [path for path in paths if path not in ignored]


def upgrade(root: Path) -> FileAction | None:
    plan = plan_upgrade(root, engine_version())
    apply_upgrade(root, plan)
    return next((step.action for step in plan.steps if step.path == FILE), None)


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return init_county(tmp_path / "county", *QINGXI)


@pytest.mark.slow
def test_a_new_county_ignores_only_the_stray_tables(county: Path):
    assert committed(county, STRAY + COMMITTED) == COMMITTED


def test_the_sample_ignores_none_of_its_files_and_an_upgrade_keeps_it_so(tmp_path: Path):
    files = county_files(None, EngineVersion(engine_version(), "cunwu", ()), "")
    repo = Repo(tmp_path)
    for name in (FILE, "site_config/county.yaml"):
        repo.write(name, files[name])

    assert committed(tmp_path, list(files)) == list(files)
    assert upgraded_ignore_rules(tmp_path, "zh-Hans") == files[FILE]


@pytest.mark.parametrize("folder", ["records", "data/records/", "books[2026]"])
def test_an_upgrade_follows_the_records_to_another_folder(county: Path, folder: str):
    settings = county / "site_config/county.yaml"
    settings.write_text(
        settings.read_text("utf-8").replace("\ncontent: content", f'\ncontent: "{folder}"'), "utf-8"
    )
    ledger = Path(folder, "a/b/finance/2026-10.csv").as_posix()

    upgrade(county)

    assert committed(county, [ledger, "content/list.csv"]) == [ledger]


@pytest.mark.parametrize(("release", "language"), [("e191634", "zh-Hans"), ("29364e62a-english", "en")])
def test_an_upgrade_replaces_the_unedited_file_of_a_release(tmp_path: Path, release: str, language: str):
    root = unpack_county(release, tmp_path).root

    assert [upgrade(root), upgrade(root)] == [FileAction.CHANGED, None]
    assert (root / FILE).read_bytes() == ignore_rules(language)


def test_an_upgrade_keeps_an_edited_file_and_reports_it(tmp_path: Path):
    root = unpack_county("29364e62a", tmp_path).root
    edited = (root / FILE).read_bytes() + b"/drafts/\n"
    (root / FILE).write_bytes(edited)

    assert upgrade(root) is FileAction.KEPT
    assert (root / FILE).read_bytes() == edited

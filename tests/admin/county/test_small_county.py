"""A new county has the four subjects' schemas, and takes all other rule files from the program."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from generator.admin.migrations.upgrade_files import FileAction, plan_upgrade
from generator.core.config.county_config import load_config
from generator.core.config.engine_version import LOCK, engine_version
from generator.core.values.finding import SetupError
from generator.privacy.leaks import PERSON_LIST
from generator.privacy.scan.refused_files import WorkTree
from generator.privacy.scan.scan_folder import scan_path
from generator.privacy.scan.scan_git import scan_history, scan_range, scan_staged
from tests.support.counties import changed, written
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county, init_whole_county
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

VILLAGE = "content/qingxi/qingshi"
MEETING = "schemas/meeting.yaml"
# Without known headings, only the item's schema can tell that this is a list of people.
LIST = "甲,乙\n冉某戊,150\n"
PUBLIC_LIST = f"{VILLAGE}/welfare_list/2026Q3.csv"


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    repo = Repo(init_county(tmp_path / "county", *QINGXI))
    repo.git("config", "core.hooksPath", os.devnull)
    return repo


def copy_built_in(root: Path, name: str) -> Path:
    return written(root, name, (ROOT / name).read_text("utf-8"))


def test_a_county_s_file_wins_over_the_built_in_one(county: Repo):
    changed(copy_built_in(county.root, MEETING), MEETING, ("title: 会议决策", "title: 村里的会"))

    assert load_config(county.root).catalogue.versions["meeting"][-1].title == "村里的会"


def test_an_exported_descriptor_does_not_make_a_built_in_private_item_public(county: Repo):
    county.write("schemas/welfare_list.json", '{"fields": [{"name": "户主", "type": "string"}]}')

    (item,) = load_config(county.root).catalogue.versions["welfare_list"]
    assert item.is_private


def test_a_schema_that_an_older_county_deleted_stays_deleted(tmp_path: Path):
    root = init_whole_county(tmp_path / "county", *QINGXI)
    for name in ("micro.yaml", "codes/institutions.yaml"):
        (root / "schemas" / name).unlink()

    assert "micro" not in load_config(root).catalogue.versions


def test_a_lost_lock_is_one_error_that_names_it(county: Repo):
    (county.root / LOCK).unlink()

    with pytest.raises(SetupError, match=LOCK):
        load_config(county.root)


def test_every_scan_refuses_a_list_in_the_public_folder_of_a_built_in_item(county: Repo):
    config = load_config(county.root)
    first = county.git("rev-parse", "HEAD")
    (county.root / LOCK).unlink()
    county.write(PUBLIC_LIST, LIST)
    county.git("add", "--all")
    scans = [
        list(scan_staged(county.root)),
        scan_path(county.root),
        list(WorkTree(config).refused([PUBLIC_LIST])),
    ]
    county.commit()
    bare = county.root.with_name("bare.git")
    county.git("clone", "--quiet", "--bare", ".", bare)
    scans += [scan_range(bare, f"{first}..HEAD", is_push=True), scan_history(county.root)]

    leaked_files = [
        [leak.file for leak in scan if leak.kind == PERSON_LIST and leak.is_error] for scan in scans
    ]
    assert leaked_files == [[PUBLIC_LIST]] * 5


def test_a_list_is_refused_even_if_an_older_county_deleted_its_schema(tmp_path: Path):
    repo = Repo(init_whole_county(tmp_path / "county", *QINGXI))
    (repo.root / "schemas/welfare_list.yaml").unlink()
    repo.write(PUBLIC_LIST, LIST)
    repo.git("add", "--all")

    assert [leak.kind for leak in scan_staged(repo.root)] == [PERSON_LIST]


def test_an_upgrade_adds_no_schemas_and_lists_only_an_edited_copy(county: Repo):
    (county.root / "schemas/election.yaml").unlink()
    copy_built_in(county.root, "schemas/projects.yaml")
    changed(copy_built_in(county.root, MEETING), MEETING, ("title: 会议决策", "title: 村里的会"))

    plan = plan_upgrade(county.root, engine_version())

    assert [(step.path, step.action) for step in plan.steps] == [(MEETING, FileAction.EDITED)]
    assert not plan.is_needed

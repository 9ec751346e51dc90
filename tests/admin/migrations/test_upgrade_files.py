"""Renewing: the engine's change is taken where the county has none of its own, and told where it has."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.county.create_repository import EngineVersion, engine_files, write_repository_files
from generator.admin.county.engine_lock import FILE, EngineLock, read_lock, sha256
from generator.admin.county.template_files import PIPELINES
from generator.admin.migrations.upgrade_files import FileAction, apply_upgrade, plan_upgrade
from generator.core.config.engine_version import engine_version
from generator.core.values.finding import SetupError
from tests.support.git.released_counties import unpack_county

OLD, NEW = "0.0.9", "0.1.0"
SCHEMA, SCRIPT, PIPELINE = "schemas/finance.yaml", "ci/publish.sh", ".gitlab-ci.yml"
GONE, FRESH = "schemas/abolished.yaml", "schemas/plots.yaml"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a county of an older engine: three files were otherwise, one was more, one was not there."""
    files = engine_files(EngineVersion(OLD, f"cunwu=={OLD}", ("gitlab",)))
    for path in (SCHEMA, SCRIPT, PIPELINE):
        files[path] = b"# old\n" + files[path]
    files[GONE] = b"name: abolished\n"
    del files[FRESH]
    write_repository_files(tmp_path, files)
    hashes = {path: sha256(content) for path, content in files.items()}
    lock = EngineLock(OLD, f"cunwu=={OLD}", ("gitlab",), hashes)
    write_repository_files(tmp_path, {FILE: lock.content()})
    return tmp_path


def actions(root: Path) -> dict[str, FileAction]:
    return {step.path: step.action for step in plan_upgrade(root, NEW).steps}


def test_a_file_that_the_county_left_alone_follows_the_engine(county: Path):
    plan = plan_upgrade(county, NEW)

    assert actions(county) == {
        SCHEMA: FileAction.CHANGED,
        SCRIPT: FileAction.CHANGED,
        PIPELINE: FileAction.CHANGED,
        GONE: FileAction.REMOVED,
        FRESH: FileAction.ADDED,
        "ci/engine.txt": FileAction.CHANGED,
    }
    assert next(step for step in plan.steps if step.path == SCHEMA).counts() == (0, 1)
    assert read_lock(county).engine == OLD


def test_applied_it_is_the_new_engines_and_a_second_time_there_is_nothing(county: Path):
    apply_upgrade(county, plan_upgrade(county, NEW))

    files = engine_files(EngineVersion(NEW, f"cunwu=={NEW}", ("gitlab",)))
    assert {path: (county / path).read_bytes() for path in files} == files
    assert not (county / GONE).exists()
    assert read_lock(county).engine == NEW
    assert not plan_upgrade(county, NEW).is_needed


def test_a_script_is_fixed_where_the_engine_has_the_same_version(county: Path):
    apply_upgrade(county, plan_upgrade(county, NEW))
    lock, old = read_lock(county), b"pip install --require-hashes -r ci/requirements.txt\n"
    write_repository_files(county, {"ci/install.sh": old})
    write_repository_files(
        county, {FILE: lock._replace(files={**lock.files, "ci/install.sh": sha256(old)}).content()}
    )

    apply_upgrade(county, plan_upgrade(county, NEW))

    assert b"--require-hashes --no-deps -r ci/requirements.txt" in (county / "ci/install.sh").read_bytes()


def test_a_file_that_the_county_changed_stays_and_is_reported(county: Path):
    custom_content = b"# ours\n"
    for path in (SCHEMA, GONE):
        (county / path).write_bytes(custom_content)
    (county / PIPELINE).unlink()
    actions_by_path = actions(county)

    apply_upgrade(county, plan_upgrade(county, NEW))

    assert (actions_by_path[SCHEMA], actions_by_path[GONE], actions_by_path[PIPELINE]) == (
        FileAction.KEPT,
        FileAction.KEPT,
        FileAction.GONE,
    )
    assert (county / SCHEMA).read_bytes() == custom_content
    assert (county / GONE).read_bytes() == custom_content
    assert not (county / PIPELINE).exists()


def test_a_file_kept_once_is_the_countys_own_from_then_on(county: Path):
    (county / SCHEMA).write_bytes(b"# ours\n")
    apply_upgrade(county, plan_upgrade(county, NEW))

    assert actions(county) == {SCHEMA: FileAction.EDITED}
    assert not plan_upgrade(county, NEW).is_needed


def test_a_file_of_the_countys_where_the_engine_brings_a_new_one_stays(county: Path):
    (county / FRESH).write_bytes(b"# ours\n")

    assert actions(county)[FRESH] is FileAction.KEPT


def test_the_county_chooses_where_pip_gets_the_engine(county: Path):
    lock = read_lock(county)._replace(requirement="./wheels/cunwu.whl")
    (county / FILE).write_bytes(lock.content())

    assert plan_upgrade(county, NEW).new.requirement == "./wheels/cunwu.whl"


def test_an_older_engine_than_the_countys_changes_nothing(county: Path):
    with pytest.raises(SetupError, match="更旧"):
        plan_upgrade(county, "0.0.8")


@pytest.mark.parametrize(
    "content", [None, b"", b"[]", b'{"format": "other"}', b'{"format": "cunwu-engine/1"}']
)
def test_a_lock_that_is_missing_or_broken_is_one_message(county: Path, content: bytes | None):
    (county / FILE).unlink()
    if content is not None:
        (county / FILE).write_bytes(content)

    with pytest.raises(SetupError) as caught:
        plan_upgrade(county, NEW)
    assert caught.value.file == FILE


def test_the_line_ends_of_a_windows_clone_are_no_edit(county: Path):
    (county / PIPELINE).write_bytes((county / PIPELINE).read_bytes().replace(b"\n", b"\r\n"))

    assert actions(county)[PIPELINE] is FileAction.CHANGED


# The pipelines of 29364e62a and later releases already run the clean-up.
def test_the_unedited_pipelines_of_an_old_release_get_the_clean_up(tmp_path: Path):
    root = unpack_county("1522c920f", tmp_path).root
    plan = plan_upgrade(root, engine_version())

    apply_upgrade(root, plan)

    pipelines = [root / path for host in plan.old.hosts for path in PIPELINES[host].values()]
    assert pipelines
    assert plan.adds_clean_up
    assert [path for path in pipelines if "sh ci/clean.sh" not in path.read_text("utf-8")] == []
    assert (root / "ci/clean.sh").is_file()
    assert list(plan.pipelines_without_clean_up()) == []

"""Versions that name a commit: their order, and what an upgrade makes of them."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.county.create_repository import EngineVersion, engine_files, write_repository_files
from generator.admin.county.engine_lock import FILE, lock_of
from generator.admin.migrations.upgrade_files import plan_upgrade
from generator.core.config.engine_version import engine_version, is_older
from generator.core.values.finding import SetupError

EARLIER, LATER = "0.2.0+20270105t083000.g9999999999", "0.2.0+20270106t070000.g1111111111"
HASH = f" --hash=sha256:{'0' * 64}"


@pytest.mark.parametrize(
    ("older", "newer"),
    [(EARLIER, LATER), ("0.1.0", EARLIER), (LATER, "0.2.1"), (EARLIER, f"{LATER}.c0123456789")],
)
def test_versions_are_ordered_by_release_and_then_by_the_time_of_the_commit(older: str, newer: str):
    assert is_older(older, newer)
    assert not is_older(newer, older)


@pytest.mark.parametrize("version", ["0.2.0", "0.2.0+c9876543210", LATER])
def test_a_version_without_another_commit_is_neither_older_nor_newer(version: str):
    assert not is_older(version, LATER)
    assert not is_older(LATER, version)


def test_a_checkout_names_no_commit(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("importlib.metadata.version", lambda _package: EARLIER)

    assert engine_version() == "0.2.0"


def county_of(root: Path, engine: str, pinned: str) -> Path:
    files = engine_files(EngineVersion(engine, f"cunwu=={pinned}{HASH}", ()))
    lock = lock_of(engine, f"cunwu=={pinned}{HASH}", (), files)
    write_repository_files(root, files | {FILE: lock.content()})
    return root


@pytest.mark.parametrize("engine", [EARLIER, "0.2.0"], ids=["made-by-a-wheel", "made-by-a-checkout"])
def test_an_upgrade_to_a_later_commit_drops_the_earlier_wheel(tmp_path: Path, engine: str):
    plan = plan_upgrade(county_of(tmp_path, engine, EARLIER), LATER)

    assert (plan.new.engine, plan.new.requirement) == (LATER, f"cunwu=={LATER}")


@pytest.mark.parametrize("installed", [LATER, "0.2.0"], ids=["same-wheel", "checkout"])
def test_an_upgrade_keeps_the_pinned_wheel_where_no_other_is_installed(tmp_path: Path, installed: str):
    assert not plan_upgrade(county_of(tmp_path, LATER, LATER), installed).is_needed


def test_an_earlier_commit_does_not_upgrade_a_county(tmp_path: Path):
    with pytest.raises(SetupError, match="请先升级程序"):
        plan_upgrade(county_of(tmp_path, LATER, LATER), EARLIER)

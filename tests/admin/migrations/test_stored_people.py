"""An upgrade repeats its search for people in committed files whenever the answer may have changed."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.admin.migrations.stored_people import stored_people
from generator.core.config.county_config import load_config
from generator.core.git.run_git import run_git
from generator.core.system import file_stats
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.publish.builder.build_paths import BuildPaths

TODAY = date(2026, 11, 2)
NOTES = "notes.txt"
NAMES = "张建国 300\n李秀英 450\n王志强 500\n"


@pytest.fixture
def county(empty_county: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a county that has a build folder, and a committed note without names."""
    monkeypatch.setattr(file_stats, "RACY_NS", 0)
    BuildPaths.below(empty_county).states.mkdir(parents=True, exist_ok=True)
    (empty_county / NOTES).write_text("修渠\n", encoding="utf-8")
    commit(empty_county)
    return empty_county


def commit(root: Path) -> None:
    run_git(root, "add", NOTES)
    author = ("-c", "user.name=Clerk", "-c", "user.email=clerk@example.invalid")
    run_git(root, *author, "commit", "--no-verify", "--message", "Notes")


def files_with_people(root: Path) -> list[str]:
    config = load_config(root)
    return [leak.file for leak in stored_people(PrivacyGate(config, (), TODAY), config, TODAY)]


def test_unchanged_files_without_people_are_not_scanned_again(county: Path, monkeypatch: pytest.MonkeyPatch):
    assert files_with_people(county) == []
    monkeypatch.delattr(PrivacyGate, "stored_people")

    assert files_with_people(county) == []


def test_names_are_reported_every_time_once_they_are_committed(county: Path):
    (county / NOTES).write_text(NAMES, encoding="utf-8")
    assert files_with_people(county) == []

    commit(county)

    assert files_with_people(county) == [NOTES]
    assert files_with_people(county) == [NOTES]

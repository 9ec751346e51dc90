"""Cached page frames are used only where this program rendered them."""

from __future__ import annotations

from pathlib import Path

from generator.publish.builder.frame_cache_guard import discard_foreign_cache
from tests.support.copies import copy_whole


def test_frames_that_came_with_the_records_are_discarded(tmp_path: Path):
    discard_foreign_cache(tmp_path / "made", "program")
    (tmp_path / "made" / "x.cache").write_bytes(b"x")
    carried = copy_whole(tmp_path / "made", tmp_path / "carried")

    discard_foreign_cache(carried, "program")

    assert not (carried / "x.cache").exists()


def test_frames_that_were_rendered_here_are_kept(tmp_path: Path):
    discard_foreign_cache(tmp_path / "templates", "program")
    kept = tmp_path / "templates" / "x.cache"
    kept.write_bytes(b"x")

    discard_foreign_cache(tmp_path / "templates", "program")

    assert kept.exists()


def test_frames_of_another_program_are_discarded(tmp_path: Path):
    discard_foreign_cache(tmp_path / "templates", "old program")
    frames = tmp_path / "templates" / "x.cache"
    frames.write_bytes(b"x")

    discard_foreign_cache(tmp_path / "templates", "program")

    assert not frames.exists()


def test_a_symlinked_cache_is_removed_without_following_it(tmp_path: Path):
    other = tmp_path / "other" / "x.cache"
    other.parent.mkdir()
    other.write_bytes(b"x")
    (tmp_path / "templates").symlink_to(other.parent)

    discard_foreign_cache(tmp_path / "templates", "program")

    assert other.exists()
    assert not (tmp_path / "templates").is_symlink()

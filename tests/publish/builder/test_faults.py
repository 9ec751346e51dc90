"""Faults of what a build remembers: damaged, another's, restored from a copy; and two builds at once."""

from __future__ import annotations

import random
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.support.build.furnished import LEDGER, NOTE, WRITTEN, build, command, furnished, pages, started
from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed
from tests.support.sample import tree

pytestmark = pytest.mark.slow


def kept_files(root: Path) -> list[Path]:
    return sorted(
        path
        for path in (root / "build").rglob("*")
        if path.is_file() and path.name != "lock" and path.stat().st_size
    )


def _one_bit_flipped(path: Path, draw: random.Random) -> None:
    content = bytearray(path.read_bytes())
    content[draw.randrange(len(content))] ^= 1 << draw.randrange(8)
    path.write_bytes(content)


def _cut(path: Path, draw: random.Random) -> None:
    content = path.read_bytes()
    path.write_bytes(content[: draw.randrange(len(content))])


def _a_folder(path: Path, draw: random.Random) -> None:
    path.unlink()
    (path / "inside").mkdir(parents=True)
    (path / "inside" / "file").write_bytes(b"")


@pytest.mark.parametrize("damage", [_one_bit_flipped, _cut])
def test_a_damaged_memory_is_as_good_as_none(copied, noted, damage):
    draw = random.Random(20261020)
    files = kept_files(copied)
    assert len(files) > 10
    for path in files:
        damage(path, draw)
    changed(copied, LEDGER, NOTE)

    build(copied)

    assert pages(copied) == noted


def test_without_a_cache_the_pages_of_deleted_records_and_villages_are_still_removed(copied, tmp_path):
    clean = furnished(tmp_path / "clean")
    for gone in ("dong/xi/notice", "dong/xi"):
        for root in (copied, clean):
            shutil.rmtree(root / "content" / gone)
            shutil.rmtree(root / "content_private" / gone, ignore_errors=True)
        (copied / "build/state/cache.sqlite").unlink()
        shutil.rmtree(clean / "site", ignore_errors=True)
        build(clean)

        assert build(copied).removed
        assert tree(copied / "site") == tree(clean / "site")


def test_a_page_that_was_changed_in_a_restored_copy_is_built_again(built, tmp_path):
    fresh = furnished(tmp_path / "fresh")
    for name in WRITTEN:
        shutil.copytree(built / name, fresh / name, copy_function=shutil.copyfile)
    page = fresh / "site/xi/index.html"
    page.write_bytes(page.read_bytes().replace("月".encode(), "年".encode(), 1))

    report = build(fresh)

    assert (report.built, report.unchanged) == (1, 1)
    assert pages(fresh) == pages(built)


def test_a_folder_in_the_place_of_a_page_gives_way(copied, built):
    for name in ("site/xi/index.html", "site/index.html", "site-audit/index.html"):
        _a_folder(copied / name, random.Random(1))

    build(copied)

    assert pages(copied) == pages(built)


def test_a_file_in_the_place_of_a_folder_is_named_and_nothing_else_is_touched(copied):
    shutil.rmtree(copied / "site/xi")
    (copied / "site/xi").write_text("mine", encoding="utf-8")

    done = cunwu(*command(copied)[3:])

    assert done.returncode == 3
    assert "site/xi" in done.stderr
    assert "应当是文件夹" in done.stderr
    assert (copied / "site/xi").read_text(encoding="utf-8") == "mine"


@contextmanager
def lock_held(root: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Let another process hold the lock of the builds below ``root``."""
    program = (
        "import sys, time; from pathlib import Path; "
        "from generator.publish.builder.build_lock import build_lock\n"
        "with build_lock(Path(sys.argv[1])): print('held', flush=True); time.sleep(600)"
    )
    process = subprocess.Popen(
        [sys.executable, "-c", program, root / "build/state"], cwd=ROOT, stdout=subprocess.PIPE
    )
    try:
        assert process.stdout is not None
        assert process.stdout.readline() == b"held\n"
        yield process
    finally:
        process.kill()
        process.communicate()


def test_a_second_build_is_refused_when_its_patience_is_over(copied):
    with lock_held(copied):
        done = started(copied, "--wait", "0.2")

    assert done.returncode == 3
    assert "请等它做完再运行" in done.stderr

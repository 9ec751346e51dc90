"""Whatever is done to the records between two builds: the second says what a clean build would say."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from generator.core.system import file_stats
from generator.read.stems.village_files import list_files
from tests.support.build.light import build

pytestmark = pytest.mark.slow

LEDGER = "content/baiyun/shiqiao/finance/2026-03.csv"


@pytest.fixture(autouse=True)
def told_by_stamps(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let stamps tell however young a file is: it is they that are tried here."""
    monkeypatch.setattr(file_stats, "RACY_NS", 0)


@pytest.fixture
def small(built_county: Path) -> Path:
    """Return a county whose stamps were taken: to the build before, they were those of the original."""
    assert build(built_county).built == 0
    return built_county


def test_a_village_whose_stamps_are_the_same_is_not_read(small, monkeypatch):
    def refuse(*_args: object) -> None:
        raise AssertionError("read")

    monkeypatch.setattr("generator.publish.builder.village_builder.list_files", refuse)
    monkeypatch.setattr("generator.publish.builder.village_builder.village_digest", refuse)
    report = build(small)
    assert (report.built, report.unchanged) == (0, 5)


def test_a_change_that_keeps_size_and_time_is_seen(small):
    path = small / LEDGER
    before, content = path.stat(), path.read_bytes()
    path.write_bytes(content.replace("补助".encode(), "补肋".encode(), 1))
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
    assert path.stat().st_size == before.st_size
    assert path.read_bytes() != content

    assert build(small).built == 1


def test_a_file_that_has_just_been_written_is_not_trusted_by_its_stat(small, monkeypatch):
    monkeypatch.setattr(file_stats, "RACY_NS", 3_600_000_000_000)
    build(small)
    read = []

    def listed(village, config):
        read.append(village)
        return list_files(village, config)

    monkeypatch.setattr("generator.publish.builder.village_builder.list_files", listed)
    assert build(small).built == 0
    assert len(read) >= 2


def test_a_township_s_new_telephone_reaches_its_villages(small):
    path = small / "content/baiyun/township.yaml"
    text = path.read_text("utf-8")
    path.unlink()
    path.write_text(
        text.replace("contacts:\n", 'contacts:\n  - {title: 镇纪委, phone: "000-10020077"}\n'), "utf-8"
    )

    build(small)

    assert "000-10020077" in (small / "site/shiqiao/whom-to-ask/index.html").read_text("utf-8")

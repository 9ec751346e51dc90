"""Which size limit applies to a site, and when the site reaches it."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.settings import load_settings
from generator.publish.site_size import (
    HOST_LIMITS,
    MB,
    HostUsage,
    SiteSize,
    host_usage,
    size_limit,
    size_of,
)
from tests.support.chinese_sample import chinese_sample

SETTINGS = replace(load_settings(chinese_sample()), disclosure_start=date(2026, 1, 1), languages=())


def after_a_year(size: SiteSize, villages: int, host: str = "github") -> HostUsage:
    return host_usage(size, HOST_LIMITS[host], settings=SETTINGS, villages=villages, day=date(2027, 1, 1))


@pytest.mark.parametrize(
    ("host", "setting", "expected"),
    [
        ("github", 0, 1024),
        ("github", 500, 500),
        ("github", 5000, 1024),
        ("gitlab", 850, 850),
        ("", 20, 20),
        ("", 0, None),
    ],
)
def test_a_county_can_set_any_limit_except_one_above_github_s(host: str, setting: int, expected: int | None):
    limit = size_limit(replace(SETTINGS, size_limit_mb=setting), host)

    assert (limit and limit.megabytes) == expected


def test_296_villages_are_warned_that_github_is_full_in_their_second_year():
    usage = after_a_year(SiteSize(710 * MB), 296)

    assert "2027-11 前后会满" in usage.message
    assert "对象存储" in usage.advice


def test_receipts_are_expected_to_keep_their_pace():
    usage = after_a_year(SiteSize(224 * MB, receipts=188 * MB), 10)

    assert usage.years_left == pytest.approx(4)
    assert usage.advice == ""


@pytest.mark.parametrize("villages", [0, 1])
def test_a_small_county_is_given_no_date(villages: int):
    assert "20 年内不会满" in after_a_year(SiteSize(3 * MB), villages).message


@pytest.mark.parametrize(
    ("host", "total", "is_refused"),
    [
        ("github", 1024 * MB, False),
        ("github", 1024 * MB + 1, True),
        ("gitlab", 85 * MB, False),
        ("gitlab", 85 * MB + 1, True),
    ],
)
def test_only_a_site_beyond_its_host_s_default_limit_is_refused(host: str, total: int, is_refused: bool):
    assert after_a_year(SiteSize(total), 1, host).is_over == is_refused


def test_a_refusal_gives_the_size_and_the_limit():
    finding = after_a_year(SiteSize(1100 * MB), 1).refusal()

    assert finding.code == "site-too-large"
    assert "1100" in finding.message
    assert "1024" in finding.message


def test_entries_are_files_folders_and_the_compressed_copies_of_longer_texts(tmp_path: Path):
    sizes = {"xi/index.html": 1025, "xi/short.html": 1024, "xi/receipts/a.jpg": 5000}
    (tmp_path / "xi/receipts").mkdir(parents=True)
    for name, size in sizes.items():
        (tmp_path / name).write_bytes(b"x" * size)

    assert size_of(tmp_path, [*sizes, "gone/index.html"]).entries == 3 + 2 + 1


@pytest.mark.parametrize(
    ("host", "entries", "is_warned"),
    [
        ("gitlab", 160_000, False),
        ("gitlab", 170_000, True),
        ("gitlab", 250_000, True),
        ("github", 250_000, False),
    ],
)
def test_gitlab_s_limit_on_entries_is_announced_a_year_ahead_and_refuses_nothing(
    host: str, entries: int, is_warned: bool
):
    settings = replace(SETTINGS, size_limit_mb=1000)
    limit = size_limit(settings, host)
    assert limit

    # A hundred villages add 120 MB in a year, which is a fifth of this site.
    usage = host_usage(
        SiteSize(600 * MB, entries=entries), limit, settings=settings, villages=100, day=date(2027, 1, 1)
    )

    assert (f"{entries:,}" in usage.advice) == is_warned
    assert not usage.is_over

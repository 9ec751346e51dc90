"""Options: the day of judgement is the villager's, wherever the machine stands."""

from __future__ import annotations

from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from generator.commands.common_options import effective_date
from generator.core.values.clock import china_date
from tests.support.cli import cunwu


@pytest.mark.parametrize(
    ("moment", "day"),
    [
        (datetime(2026, 3, 31, 15, 59, 59, tzinfo=UTC), date(2026, 3, 31)),
        (datetime(2026, 3, 31, 16, 0, tzinfo=UTC), date(2026, 4, 1)),
        (datetime(2026, 4, 1, 15, 59, tzinfo=UTC), date(2026, 4, 1)),
    ],
)
def test_the_day_begins_at_midnight_in_china_and_not_in_greenwich(moment: datetime, day: date):
    assert china_date(moment) == day


def test_a_day_that_was_asked_for_goes_before_a_pinned_one_and_that_before_today():
    asked, pinned = date(2026, 1, 2), date(2026, 1, 1)

    assert effective_date(asked, pinned) == asked
    assert effective_date(None, pinned) == pinned


def test_a_command_in_the_folder_above_a_county_names_the_root_to_give(tmp_path: Path):
    (tmp_path / "office/site_config").mkdir(parents=True)
    (tmp_path / "office/site_config/county.yaml").touch()

    done = cunwu("check", cwd=tmp_path)

    assert done.returncode == 3
    assert "--root office" in done.stderr

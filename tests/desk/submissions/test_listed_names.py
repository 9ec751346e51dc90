"""A reason is public for good, so it names nobody on the list that it is about."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.desk.submission_service import GitRefusedError, NewSubmission
from tests.support.desk.lists import apart, brought, listing

pytestmark = pytest.mark.slow

MOMENT = datetime(2026, 10, 20, 2, tzinfo=UTC)


@pytest.mark.parametrize("line", [1, -1], ids=["who stays", "who is taken off"])
def test_the_desk_refuses_a_reason_that_names_a_person_on_the_list(tmp_path: Path, line: int) -> None:
    county, lists = apart(tmp_path, has_git=True)
    reason = listing(lists).decode().splitlines()[line].split(",")[2] + "少算一个月"
    table = brought(county, lists)

    with pytest.raises(GitRefusedError, match="名单上的姓名"):
        county.office.hand_in(NewSubmission((table,), "报账员", reason), MOMENT)
    handed = county.office.hand_in(NewSubmission((table,), "报账员", "一户少算一个月"), MOMENT)
    with pytest.raises(GitRefusedError, match="名单上的姓名"):
        county.office.undo(handed.name, "报账员", reason, MOMENT)


@pytest.mark.parametrize("heading", ["户主", "领钱的"])
def test_a_list_in_another_form_is_still_held_against_the_reason(tmp_path: Path, heading: str) -> None:
    county, lists = apart(tmp_path, has_git=False)
    table = brought(county, lists)
    table.path.write_bytes(f"{heading};金额\n冉某亥;300\n".encode("gbk"))

    with pytest.raises(GitRefusedError, match="名单上的姓名"):
        county.office.hand_in(NewSubmission((table,), "报账员", "冉某亥少算一个月"), MOMENT)

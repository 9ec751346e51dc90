"""The desk keeps its copies of lists in a folder without git for as long as a revert may need them."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.lists import NEW, apart, brought

pytestmark = pytest.mark.slow


def test_the_copy_of_a_list_stays_when_another_list_of_its_submission_is_gone(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=False)
    expired, remaining = brought(county, lists), brought(county, lists, NEW)
    county.sign_off(county.hand_in(expired, remaining).name, county.enrol())
    expired.path.unlink()

    county.office.copies.expire_copies(lambda _submission: False)

    assert [copy.read_bytes() for copy in county.home.rglob(remaining.path.name)] == [remaining.content]

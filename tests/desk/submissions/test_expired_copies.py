"""The desk keeps its copies of lists in a folder without git only as long as the lists exist."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.lists import NEW, apart, brought

pytestmark = pytest.mark.slow


def test_each_list_of_a_submission_takes_only_its_own_copy_with_it(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=False)
    expired, remaining = brought(county, lists), brought(county, lists, NEW)
    county.sign_off(county.hand_in(expired, remaining).name, county.enrol())
    expired.path.unlink()

    county.office.copies.expire_copies(lambda _submission: False)

    assert list(county.home.rglob(expired.path.name)) == []
    assert [copy.read_bytes() for copy in county.home.rglob(remaining.path.name)] == [remaining.content]

"""A record that went and comes back is measured against what was last shown of it."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.publish.listed_county import RAISED, amounts
from tests.support.publish.shown_county import LIST, VILLAGE

pytestmark = pytest.mark.slow


def test_a_deleted_list_that_returns_changed_reports_the_difference(listed):
    for folder in (f"{VILLAGE}/subsidy", Path(LIST).parent):
        shutil.rmtree(listed.root / folder, ignore_errors=True)
    listed.publish()

    listed.write(LIST, RAISED)
    listed.run("privacy", "seal")
    listed.publish()

    assert amounts(listed) == [("整份撤下", "250.00"), ("重新放上", "50.00")]

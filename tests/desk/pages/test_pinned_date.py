"""A county that pins its date, as the demonstration does, has no other date at the desk."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.desk.submissions.record_roots import RecordRoots
from tests.support.desk.clerks import NOW, Clerk, enrolled, hand_in, ledger, reviewed
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow


def test_a_table_is_submitted_and_approved_on_the_pinned_date(clerk: Clerk, county: Path):
    enrolled(clerk)
    address = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward
    pages = [clerk.get("/review"), clerk.get(address)]

    pages += [clerk.follow(reviewed(clerk, address)), clerk.get("/done")]

    assert [AS_OF.isoformat() in page.text for page in pages] == [True] * 4
    assert [NOW.date().isoformat() in page.text for page in pages] == [False] * 4
    register = (county / "content/qingxi/qingshi/publications.csv").read_text("utf-8")
    assert f",村务监督委员会,{AS_OF}," in register.splitlines()[-1]


def test_a_rows_history_has_no_date_after_the_pinned_one(clerk: Clerk):
    assert f"{AS_OF} 写入" in clerk.get("/records/qingshi/finance/2026-09/002").text


def test_a_real_county_records_the_real_date_of_a_review(county: Path):
    settings = county / "site_config/county.yaml"
    settings.write_text(re.sub("(?m)^demo:.*$", "", settings.read_text("utf-8")), "utf-8")

    assert RecordRoots(county).day_of(NOW) == NOW.date()

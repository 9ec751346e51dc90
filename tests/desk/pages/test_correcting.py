"""Any published table can be corrected at the desk, and a returned one opens at the cell to fix."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.desk.accounts import Desk
from tests.support.desk.clerks import (
    Clerk,
    Page,
    enrolled,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    reviewed,
)

pytestmark = pytest.mark.slow

CORRECTABLE = "/done?correct=1"


def corrections_on(page: Page) -> dict[tuple[str, str], tuple[str, dict[str, str]]]:
    """Return the address and the fields of each form that begins a correction, by item and file stem."""
    corrections = {}
    for address, inputs in re.findall(
        r'action="(/documents|/works/correction)"(.*?)</form>', page.html, re.S
    ):
        fields = dict(re.findall(r'name="(\w+)" value="([^"]*)"', inputs))
        if "stem" in fields:
            corrections[fields["item"], fields["stem"]] = (address, fields)
    return corrections


def test_every_table_that_was_committed_with_git_opens_for_correction(desk: Desk, county: Path):
    clerk = desk.person("clerk")
    files = [*county.glob("content*/qingxi/qingshi/*/*.csv"), *county.glob("content/qingxi/qingshi/notice/*")]
    assert CORRECTABLE in clerk.get("/").html

    corrections = corrections_on(clerk.get(CORRECTABLE))

    assert set(corrections) == {(file.parent.name, file.stem) for file in files if len(file.suffixes) == 1}
    for address, fields in corrections.values():
        assert clerk.follow(clerk.post(address, fields)).status == 200


def test_the_row_of_a_committed_table_on_the_home_page_offers_a_correction(desk: Desk):
    clerk = desk.person("clerk")

    assert ("finance", "2026-09") in corrections_on(clerk.get("/?month=2026-09"))


@in_county(lean_git_county)
def test_corrections_are_offered_only_to_those_who_prepare_the_village(desk: Desk):
    township = desk.person("township", "qingxi")
    supervisor = desk.person("supervisor")

    assert corrections_on(township.get(f"{CORRECTABLE}&village=zhuyuan"))
    assert not corrections_on(township.get(f"{CORRECTABLE}&village=shiqiao"))
    assert not corrections_on(supervisor.get(CORRECTABLE))


@pytest.mark.parametrize(
    ("reason", "cells"),
    [
        ("序号 003：请附上发票", ["I5"]),
        ("修水渠的钱不对", ["I5"]),
        ("The receipt says 3,090, not 3,000", ["H4"]),
        ("3000 和 1200 都不对", []),
        ("和存折对不上", []),
    ],
    ids=["ticked", "description", "amount", "two rows", "no row"],
)
def test_a_returned_sheet_marks_the_cell_that_its_reason_is_about(
    clerk: Clerk, reason: str, cells: list[str]
):
    enrolled(clerk)
    address = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward
    reviewed(clerk, address, act="return", reason=reason)

    page = clerk.follow(clerk.post(f"/submissions/{address[-16:]}/take-up"))

    assert reason in page.text
    assert re.findall(r'class="returned" data-cell="(\w+)"', page.html) == cells

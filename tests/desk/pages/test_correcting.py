"""Any published table can be corrected at the desk, and a returned one opens at the cell to fix."""

from __future__ import annotations

import re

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


@in_county(lean_git_county)
def test_corrections_are_offered_only_to_those_who_prepare_the_village(desk: Desk):
    township = desk.person("township", "qingxi")
    supervisor = desk.person("supervisor")

    assert corrections_on(township.get(f"{CORRECTABLE}&village=zhuyuan"))
    assert not corrections_on(township.get(f"{CORRECTABLE}&village=shiqiao"))
    assert not corrections_on(supervisor.get(CORRECTABLE))


@pytest.mark.parametrize(
    ("reason", "cells"),
    [("序号 003：请附上发票", ["I5"]), ("修水渠的钱不对", ["I5"])],
    ids=["ticked", "description"],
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

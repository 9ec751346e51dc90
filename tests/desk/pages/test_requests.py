"""Postings and reverts wait, and are signed, returned and withdrawn, as tables are."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.core.config.permissions import load_rules
from generator.core.git.git_log import list_commits
from generator.core.git.repository import Repository
from generator.publish.push.review_signatures import unsigned_changes
from tests.support.desk.accounts import PASSWORD, QINGSHI, ZHUYUAN, Desk
from tests.support.desk.clerks import TITLE, git, hand_in, in_county, lean_git_county, ledger

pytestmark = pytest.mark.slow

SIGNED = {"passphrase": PASSWORD}
DAYS = {"posted_from": "2026-11-22", "posted_to": "2026-12-08", "place": "村口"}
OPENING = "001,2026-11-01,,上月结转,村集体,银行,上月结转,,,614703.18,"
NOVEMBER = ledger(OPENING, title=TITLE.replace("10月", "11月"))


class Village:
    """A village whose October is approved, at the page ``october``."""

    def __init__(self, desk: Desk) -> None:
        self.desk, self.clerk, self.supervisor = desk, desk.person("clerk"), desk.person("supervisor")
        self.october = self.approve(ledger())

    def approve(self, sheet: bytes, **form: str) -> str:
        """Return the page of a sheet once it is approved."""
        self.desk.wait(minutes=3)
        handed = hand_in(self.clerk, self.clerk.put_in("账.csv", sheet), **form)
        return self.supervisor.post(handed.onward, SIGNED).onward

    def post_both(self) -> str:
        """Return the review page of one posting for October and for what its form offers."""
        form = DAYS | {"with": self.clerk.get(self.october).field("with")}
        return self.clerk.post(f"{self.october}/ask-posting", form).onward

    def posted(self) -> list[str]:
        """Return the periods that the register has with ``DAYS``."""
        register = (self.desk.context.root / "content" / QINGSHI / "publications.csv").read_text("utf-8")
        return re.findall(r"财务收支,([-\d]+),.*,2026-11-22,2026-12-08,村口,", register)


@pytest.fixture
def village(desk: Desk) -> Village:
    return Village(desk)


def test_two_months_are_posted_by_one_signature_which_the_server_accepts(village: Village, county: Path):
    november = village.approve(NOVEMBER)
    asked, before = village.post_both(), git(county, "rev-parse", "HEAD").strip()
    assert village.clerk.post(f"{november}/ask-posting", DAYS).status == 409
    assert village.supervisor.post(asked, {"passphrase": "wrong"}).status == 409
    assert village.posted() == []

    village.supervisor.follow(village.supervisor.post(asked, SIGNED))

    assert village.posted() == ["2026-10", "2026-11"]
    commits = list_commits(county, "HEAD", since=before)
    assert (len(commits), list(unsigned_changes(Repository(county), commits, load_rules(county, "")))) == (
        2,
        [],
    )


@in_county(lean_git_county)
def test_only_the_village_s_supervisor_signs_and_a_request_opens_no_rows(village: Village, desk: Desk):
    asked = village.clerk.post(f"{village.october}/ask-posting", DAYS).onward
    neighbour = desk.person("supervisor", ZHUYUAN)

    assert [person.post(asked, SIGNED).status for person in (neighbour, village.clerk)] == [403, 403]
    assert (neighbour.get(asked).status, village.clerk.get(f"{asked}/rows").status) == (403, 404)

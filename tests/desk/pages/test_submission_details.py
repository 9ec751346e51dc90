"""What a submission carries survives merging, sending back and taking up; a task that is done leaves."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import (
    Page,
    hand_in,
)
from tests.support.desk.rows import register_county, send

pytestmark = pytest.mark.slow

APPROVE, RETURN = ({"act": act, "passphrase": PASSWORD, "reason": "请写清楚"} for act in ("pass", "return"))
QUESTION = {"渠道": "微信", "类别": "财务", "承办": "村委会", "结果": "办理中", "受理日": "2026-11-19"}


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return register_county(tmp_path / "county")


def question(person: Person, words: str) -> Page:
    person.desk.wait(minutes=1)
    return send(person, person.get("/rows/qingshi/petitions/form"), {**QUESTION, "诉求": words})


def drafts(person: Person) -> list[str]:
    return sorted(set(re.findall("/works/[0-9a-f]{16}", person.board().html)))


def test_rows_that_a_colleague_took_up_are_sent_back_if_she_discards_one(desk: Desk):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    hand_in(clerk, question(clerk, "路灯不亮"))
    merged = hand_in(township, question(township, "水管漏水")).onward
    desk.person("supervisor").post(merged, RETURN)
    township.post(f"/submissions/{merged[-16:]}/take-up")

    for work in drafts(township):
        township.post(f"{work}/drop")

    assert "请写清楚" in clerk.get("/").text


def contract(person: Person, column: str, cell: str) -> str:
    person.desk.wait(minutes=1)
    form = person.get("/rows/qingshi/contracts/form?table=2026&row=2024-03")
    return hand_in(person, send(person, form, {column: cell}), reason="写错了").onward


def test_the_public_page_names_all_who_prepared_a_merged_correction(desk: Desk, county: Path):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    site = county.parent / "www"
    cunwu("build", "--workers", "1", cwd=county)
    assert cunwu("publish", site, cwd=county).returncode == 0
    contract(clerk, "已收", "3000")
    desk.person("supervisor").post(contract(township, "本年应收", "10000"), APPROVE)

    cunwu("build", "--workers", "1", cwd=county)

    page = (county / "site/qingshi/contracts/2026/index.html").read_text("utf-8")
    assert set(re.findall("(报账员、)?乡镇代理会计 ·", page)) == {"报账员、"}

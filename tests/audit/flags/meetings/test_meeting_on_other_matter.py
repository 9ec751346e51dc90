"""Payments keep to what their meeting passed."""

from __future__ import annotations

import pytest

from generator.audit.flags.meetings.undecided import MeetingOnOtherMatter
from tests.support.flags.books import books_of
from tests.support.flags.entries import decided, outcomes, paid
from tests.support.flags.money_tables import project
from tests.support.flags.registers import meeting

DAY = "2026-02-10"
PAID = paid(f"03-05,安装路灯,公益事业,28600,{DAY} 村民代表会议")
ROAD = paid(f"06-25,首付,工程建设,50000,,,项目 2026-02,{DAY}") | {"projects/2026.csv": project(50000, 50000)}
APPROVED = ROAD | decided(DAY, "同意,项目 2026-02,40000", "同意,,90000")
CASES = {
    "the example": (PAID | meeting(DAY, "安装路灯", "不超过 15000 元。"), "flag 28600"),
    "one sum for two matters": (
        paid(f"03-05,路灯,公益事业,15000,,,,{DAY}", f"03-06,桌椅,办公费,4000,,,,{DAY}")
        | meeting(DAY, "路灯和桌椅", "路灯不超过 15000 元。"),
        "gap 19000",
    ),
    "a rate": (PAID | meeting(DAY, "安装路灯", "每盏 1100 元。"), ""),
    "no levy yet": (PAID | meeting(DAY, "安装路灯", "同意，暂不向各户收钱。"), ""),
    "three against": (PAID | meeting(DAY, "安装路灯", "用补助款，有 3 名代表不同意。"), ""),
    "in other words": (PAID | meeting(DAY, "亮化", "同意。"), "gap 28600"),
    "voted down": (PAID | meeting(DAY, "安装路灯", "同意。", yes=10), "flag 28600"),
    "refused": (PAID | decided(DAY, "不同意,,"), "flag 28600"),
    "within the decision": (PAID | decided(DAY, "同意,,28000"), ""),
    "above the project's line": (APPROVED, "flag 50000"),
    "added to": (APPROVED | decided("2026-05-10", "追加,项目 2026-02,10000"), ""),
    "revoked": (
        ROAD | decided(DAY, "同意,项目 2026-02,") | decided("2026-05-10", "撤销,项目 2026-02,"),
        "flag 50000",
    ),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_payments_keep_to_what_their_meeting_passed(tmp_path, files, expected):
    assert outcomes(MeetingOnOtherMatter(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = MeetingOnOtherMatter().find(books_of(tmp_path, CASES["the example"][0]))
    assert MeetingOnOtherMatter.example.endswith(flag.message)

"""A village's telephone numbers: a form, a review and a signature, and no other change to its file."""

from __future__ import annotations

import hashlib
from pathlib import Path

import pytest

from generator.core.values.village import Contact
from generator.desk.submission_service import (
    GitRefusedError,
    NewSubmission,
    SubmittedTable,
)
from generator.desk.submissions.contacts import with_contacts
from tests.support.desk.clerks import NOW, Clerk, enrolled, git, reviewed, waiting
from tests.support.desk.rows import VILLAGE, ShownForm, send

pytestmark = pytest.mark.slow

FORM, FILE = "/contacts/qingshi", f"{VILLAGE}/village.yaml"
OFFICE = {"title.0": "村委会办公室", "phone.0": "023-67891234", "hours.0": "", "role": "报账员"}


def submit(clerk: Clerk, county: Path, content: bytes) -> object:
    village = clerk.context.whole_county().county.village_named("qingshi")
    assert village is not None
    seen = hashlib.sha256((county / FILE).read_bytes()).hexdigest()
    table = SubmittedTable(village, "contacts", "village", county / FILE, content, seen, {})
    return clerk.context.office.hand_in(NewSubmission((table,), "报账员"), NOW)


@pytest.mark.parametrize(
    ("name", "text", "sentence"),
    [
        ("phone.0", "138 1234 5678", "这是手机号"),
        ("phone.0", "1234", "请写带区号的座机号码"),
        ("title.0", "田会计", "不写姓名"),
        ("hours.0", "晚上打 13812345678", "有像姓名、电话或证件号的内容"),
    ],
)
def test_a_refused_form_comes_back_filled_in(clerk, county, name, text, sentence):
    page = send(clerk, clerk.get(FORM), **OFFICE | {name: text})

    assert (page.status, ShownForm(page).values[name]) == (422, text)
    assert sentence in page.html.partition(f'id="about.{name}"')[2].partition("</span>")[0]
    assert git(county, "branch", "--list", "desk/*") == ""


def test_a_form_that_another_change_has_overtaken_asks_again(clerk):
    old = clerk.get(FORM)
    send(clerk, clerk.get(FORM), **OFFICE)

    page = send(clerk, old, **{"hours.0": "上午", "role": "报账员"})

    assert (page.status, "刚才别人改过这个村的电话" in page.text) == (422, True)


def test_a_submission_can_bring_neither_a_mobile_number_nor_another_name(clerk, county):
    before = (county / FILE).read_bytes()

    with pytest.raises(GitRefusedError, match="有手机号码"):
        submit(clerk, county, with_contacts(before, [Contact("值班", "13812345678", "")]))
    with pytest.raises(GitRefusedError, match="除了电话"):
        submit(clerk, county, with_contacts(before, []).replace("青石村".encode(), "金石村".encode(), 1))


def test_a_waiting_submission_that_changes_more_than_the_numbers_cannot_be_approved(clerk, county):
    enrolled(clerk)
    send(clerk, clerk.get(FORM), **OFFICE)
    git(county, "switch", "--quiet", clerk.context.office.submissions()[0].name)
    (county / FILE).write_bytes((county / FILE).read_bytes() + b'valid_to: "2026-12-31"\n')
    git(county, "commit", "--quiet", "--all", "--amend", "--no-edit")
    git(county, "switch", "--quiet", "main")

    page = reviewed(clerk, waiting(clerk))

    assert (page.status, "除了电话" in page.text) == (409, True)


@pytest.mark.parametrize(
    ("block", "written"),
    [
        ("contacts: []\n", '  - title: "乙"\n    phone: "12345"\n'),
        ("contacts:\n- title: 甲\n# 旧的\n\n  phone: '1'\n", '# 旧的\n- title: "乙"\n  phone: "12345"\n'),
        ("contacts:\n  - {title: 甲, phone: '1'}\n", '  - title: "乙"\n    phone: "12345"\n'),
    ],
)
@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_every_other_line_of_the_file_stays(block, written, end):
    def file(middle: str) -> bytes:
        return f'name: 甲村\n{middle}\n# 户数\nhouseholds: "3"\n'.replace("\n", end).encode()

    changed = with_contacts(file(block), [Contact("乙", "12345", "")])

    assert changed == file(f"contacts:\n{written}")


def test_returned_numbers_open_with_the_reviewers_reason(clerk: Clerk):
    enrolled(clerk)
    send(clerk, clerk.get(FORM), **OFFICE)
    address = waiting(clerk)
    reviewed(clerk, address, act="return", reason="号码打不通")

    page = clerk.follow(clerk.post(f"/submissions/{address[-16:]}/take-up"))

    assert "号码打不通" in page.text


def test_the_reviewer_is_told_of_a_colleagues_number_that_was_replaced(clerk: Clerk):
    send(clerk, clerk.get(FORM), **OFFICE)

    send(clerk, clerk.get(FORM), **OFFICE | {"phone.0": "023-67894321", "role": "乡镇代理会计"})

    assert "村委会办公室 023-67891234 没有了" in clerk.get(waiting(clerk)).text

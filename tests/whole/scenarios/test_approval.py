"""A month's ledger that was handed in is reviewed, signed, posted and taken back."""

from __future__ import annotations

import re

from tests.support.desk.clerks import (
    PASSPHRASE,
    TARGET,
    Clerk,
    git,
    reviewed,
    signed,
    waiting,
)


def done_page(clerk: Clerk) -> str:
    """Return the address of what may still be done about the one submission."""
    (address,) = set(re.findall(r'href="(/done/[0-9a-f]{16})"', clerk.get("/done").html))
    return address


def test_a_reviewer_reads_every_row_and_the_sums_before_signing(handed_in: Clerk):
    page = handed_in.get(waiting(handed_in)).text

    assert "+ 收入 3,000.00 元 − 支出 1,200.00 元 10月9日账上有 614,703.18 元" in page
    assert "收鱼塘承包费" in handed_in.get(f"{waiting(handed_in)}/rows").text


def test_a_second_press_on_what_is_signed_already_says_so_again(handed_in: Clerk):
    address = waiting(handed_in)

    first, second = reviewed(handed_in, address), reviewed(handed_in, address)

    assert first.onward == second.onward == f"/done/{address[-16:]}"
    assert "审核通过，已写进公开的记录" in handed_in.get("/done").text


def test_a_wrong_passphrase_and_a_second_that_differs_are_reported(handed_in: Clerk):
    form = {
        "role": "村务监督委员会",
        "places": "qingxi/qingshi",
        "passphrase": PASSPHRASE,
        "again": "另一个密码一二三",
    }
    assert "两次输入的密码不一样" in handed_in.post("/reviewers/new", form).text
    short = {**form, "passphrase": "短", "again": "短"}
    assert "密码要有 8 个字以上" in handed_in.post("/reviewers/new", short).text

    wrong = reviewed(handed_in, waiting(handed_in), passphrase="不是这个密码一二三")

    assert wrong.status == 409
    assert "密码不对，没有签署。还可以试 4 次" in wrong.text
    assert re.search(r'<option value="qingxi-qingshi-[0-9a-f]{4}" selected>', wrong.html)
    assert PASSPHRASE not in wrong.html


def test_a_returned_submission_is_shown_to_the_clerk_with_the_reason(handed_in: Clerk):
    address = waiting(handed_in)

    assert "退回要写原因" in reviewed(handed_in, address, act="return").text
    handed_in.follow(reviewed(handed_in, address, act="return", reason="请附合同"))

    assert "请附合同" in handed_in.get("/").text
    page = handed_in.follow(handed_in.post(f"/submissions/{address[-16:]}/take-up"))
    assert "青石村 2026年10月 财务收支 3 行 新的一期" in page.text


def test_the_clerk_may_take_back_what_still_waits(handed_in: Clerk):
    address = waiting(handed_in)

    handed_in.follow(handed_in.post(f"/done/{address[-16:]}/undo", {"role": "报账员", "reason": "少了一笔"}))

    assert "现在没有等审核的" in handed_in.get("/review").text


def test_the_passphrase_is_nowhere_on_disk(approved: Clerk):
    county = approved.context.root
    for folder in (county, approved.context.home):
        for path in folder.rglob("*"):
            assert not path.is_file() or PASSPHRASE.encode() not in path.read_bytes(), path


def test_posting_days_are_added_when_the_paper_is_displayed(approved: Clerk):
    county = approved.context.root
    address = done_page(approved)
    days = {"posted_from": "2026-11-20", "posted_to": "2026-12-05", "place": "村委会公开栏"}
    register = county / "content/qingxi/qingshi/publications.csv"

    assert approved.post(f"{address}/posting", days).status == 422
    approved.follow(approved.post(f"{address}/posting", signed(approved, **days)))

    last = register.read_text(encoding="utf-8").splitlines()[-1]
    assert (
        last == "财务收支,2026-10,1,公开,报账员,村务监督委员会,2026-10-20,2026-11-20,2026-12-05,村委会公开栏,"
    )
    assert git(county, "status", "--porcelain") == ""
    assert "还没登记" not in approved.get(address).text
    assert approved.post(f"{address}/posting", signed(approved, **days)).status == 409


def test_a_published_record_is_taken_back_by_two_and_a_commit_of_its_own(approved: Clerk):
    county = approved.context.root
    address = done_page(approved)
    before = int(git(county, "rev-list", "--count", "HEAD"))
    match = re.search(r"/done/[0-9a-f]{16}/undo", approved.get(address).html)
    assert match is not None

    assert approved.post(match[0], {"role": "报账员"}).status == 422
    alone = approved.post(match[0], {"role": "谁都行", "reason": "交早了"})
    assert alone.status == 422
    assert 'value="交早了"' in alone.html
    assert (county / TARGET).exists()
    page = approved.follow(approved.post(match[0], signed(approved, role="报账员", reason="交早了")))

    assert "已撤回" in page.text
    assert not (county / TARGET).exists()
    assert int(git(county, "rev-list", "--count", "HEAD")) == before + 1

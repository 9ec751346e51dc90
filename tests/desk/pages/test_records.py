"""The auditor finds any published row, sees what stands beside it, and asks about it."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from generator.desk.pages.clerk.rows.asked_rows import referred_row
from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, ZHUYUAN, Desk
from tests.support.desk.clerks import (
    TARGET,
    TITLE,
    Clerk,
    Page,
    git,
    hand_in,
    in_county,
    lean_git_county,
    waiting,
)
from tests.support.flags.books import books_of, ledger
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

OCTOBER = "/records/qingshi/finance/2026-10"
HEAD = "序号,日期,摘要,主体,账户,类别,收入,支出,结余"
OPENING = "001,2026-10-01,上月结转,村集体,银行,上月结转,,,612903.18"
SENTENCE = "村务监督委员会：我想问青石村的「2026年9月 财务收支」，编号 qingshi-finance-2026-09-6。"


def approve(clerk: Clerk, supervisor: Clerk, amount: int, **form: str) -> str:
    row = f"2,2026-10-09,买打印纸,村集体,银行,办公费,,{amount},{612903 - amount}.18,甲文具店"
    sheet = "\n".join((TITLE, f"{HEAD},收款人", f"{OPENING},", row))
    hand_in(clerk, clerk.put_in("账.csv", sheet.encode()), **form)
    address = waiting(supervisor)
    assert supervisor.post(address, {"act": "pass", "passphrase": PASSWORD}).status == 302
    return address


def commit_october(county: Path, *payments: str) -> None:
    """Publish a ledger by git; a payment is 日,摘要,支出."""
    rows, balance = [HEAD, OPENING], 612903
    for day, summary, amount in (payment.split(",") for payment in payments):
        balance -= int(amount)
        rows.append(f"{len(rows):03},2026-10-{day},{summary},村集体,银行,办公费,,{amount},{balance}.18")
    (county / TARGET).write_text("\n".join(rows) + "\n", "utf-8")
    git(county, "add", "--all")
    git(county, "commit", "--quiet", "--message=照凭证改")


def send(person: Clerk, address: str, text: str) -> Page:
    version = person.get(address.removesuffix("/close")).field("version")
    return person.post(address, {"version": version, "text": text})


def picked(county: Path) -> list[tuple[str, str]]:
    flags = json.loads(cunwu("flags", "--root", str(county), "--format", "json").stdout)
    return [(flag["amount"], flag["state"]) for flag in flags if flag["flag"] == "picked-row"]


def tables(person: Clerk, query: str) -> list[str]:
    return re.findall(r'href="/records/([^"]+)"', person.get(f"/records?{query}").html)


def test_after_approval_the_auditor_alone_keeps_payee_change_and_original(county: Path, tmp_path: Path):
    Repo(county / "content_private").commit("名单")  # as on a server
    desk = Desk(county, tmp_path / "home")
    clerk, supervisor, auditor = map(desk.person, ("clerk", "supervisor", "auditor"))
    first = approve(clerk, supervisor, 368)
    address = approve(clerk, supervisor, 386, reason="抄错了")

    row = auditor.get(f"{OCTOBER}/002")

    assert re.search(r"甲文具店.*支出 368(\.00)? → 386(\.00)? 原因：抄错了", row.text)
    assert f'{address}/original">原表' in row.html
    assert f'{OCTOBER}/002"' in auditor.get(f"{address}/rows").html
    assert re.findall(r'"/done/(\w{16})"', auditor.get("/done?corrected=on").html) == [address[-16:]]
    for page in (f"{first}/rows", f"{address}/rows", f"{address}/original"):
        assert ["甲文具店" in person.get(page).text for person in (auditor, supervisor, clerk)] == [
            True,
            False,
            False,
        ]


def test_a_question_follows_its_row_through_corrections_and_passes_to_no_other(desk: Desk, county: Path):
    commit_october(county, "09,买纸,368", "09,买纸,52")
    auditor = desk.person("auditor")
    asked = send(auditor, f"{OCTOBER}/002", "发票呢").onward

    commit_october(county, "03,交电费,90", "09,买纸,368", "09,买纸,52")
    commit_october(county, "03,交电费,90", "09,买打印纸,386", "09,买纸,52")
    assert picked(county) == [("386.00", "asked")]

    commit_october(county, "09,买纸,52")
    assert picked(county) == []
    assert "发票呢" in auditor.get(asked).text


def test_a_list_whose_display_has_ended_shows_figures_and_no_person(desk: Desk, county: Path):
    auditor = desk.person("auditor")
    listed = min(county.glob("content_private/*/qingshi/subsidy/*.csv"))
    head, first = (line.split(",") for line in listed.read_text("utf-8").splitlines()[:2])
    settings = county / "site_config/county.yaml"
    settings.write_text(re.sub("as_of: .*", "as_of: 2027-06-01", settings.read_text("utf-8")), "utf-8")
    row = f"/records/qingshi/subsidy/{listed.stem}/{first[0]}"

    pages = [auditor.get(row), auditor.follow(send(auditor, row, "面积对吗"))]

    assert all(first[head.index("金额")] in page.text.replace(",", "") for page in pages)
    assert not any(first[head.index("户主")] in page.html for page in pages)


@in_county(lean_git_county)
def test_published_tables_are_filtered_within_the_auditors_places(desk: Desk, county: Path):
    settings = county / "site_config/county.yaml"
    settings.write_text(re.sub("as_of: .*", "", settings.read_text("utf-8")), "utf-8")
    september = county / TARGET.replace("2026-10", "2026-09")
    september.write_text(september.read_text("utf-8").replace("记-001", "记-101"), "utf-8")
    git(county, "commit", "--quiet", "--all", "--message=照凭证改")
    auditor, neighbour = desk.person("auditor", "."), desk.person("auditor", ZHUYUAN)

    assert tables(auditor, "period=2026-09&corrected=on") == ["qingshi/finance/2026-09"]
    assert tables(auditor, "village=zhuyuan&item=finance&period=2026-08") == ["zhuyuan/finance/2026-08"]
    assert sorted(tables(auditor, "village=qingxi&item=finance&period=2026-08")) == [
        "qingshi/finance/2026-08",
        "zhuyuan/finance/2026-08",
    ]
    assert tables(auditor, "period=<b>") == []
    assert "核算单位 村集体" in auditor.get("/records/qingshi/finance/2026-09").text
    assert {table.split("/")[0] for table in tables(neighbour, "")} == {"zhuyuan"}
    assert auditor.post("/records", {"reference": SENTENCE}).onward == "/records/qingshi/finance/2026-09/006"
    assert "没有找到" in neighbour.post("/records", {"reference": SENTENCE}).text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("我想问西村的「2026年3月 财务收支」，编号 xi-finance-2026-03-2。3个人都想问", ("2026-03", "002")),
        ("编号XI-FINANCE-2026-03-002这笔", ("2026-03", "002")),
        (
            "看https://xi.example.invalid/gk/en/xi/finance/2026-03/index.html?from=1#n002，",
            ("2026-03", "002"),
        ),
        ("https://example.invalid/xi/finance/2026-03/2/", ("2026-03", "")),
        ("xi-finance-2026-03-20", ("2026-03", "")),
        ("xi-finance-2026-04-2", None),
        ("dongxi-finance-2026-03-2", None),
        ("dong-xi-finance-2026-03-2", None),
    ],
)
def test_a_pasted_text_names_its_row_and_no_other(tmp_path: Path, text: str, expected: object):
    books = books_of(tmp_path, ledger("2026-03-05,买纸,办公费,,215", start="2026-03", end="2026-03"))

    reference = referred_row(text, [books.village], lambda _village: books.package)

    assert (reference and (reference[0].stem, reference[1])) == expected


def found_rows(person: Clerk, words: str, query: str = "") -> list[str]:
    page = person.post(f"/records?{query}", {"reference": words})
    assert page.status == 200
    return re.findall(r'href="/records/qingshi/[^/"]+/[^/"]+/([^"]+)"', page.html)


def test_rows_are_found_by_words_and_by_whole_amounts(desk: Desk, county: Path):
    commit_october(county, "09,三组道路硬化,43000", "12,道路硬化尾款,143000", "15,买A4纸,10", "16,Fête,75")
    auditor = desk.person("auditor")
    expected = {
        "道路硬化": ["002", "003"],
        "道路 尾款": ["003"],
        **{amount: ["002"] for amount in ("43000", "43,000.00元", "4.3万", "４３０００", "43000 yuan")},
        "fete": ["005"],
        "4300": [],
        "10": ["004"],
        "a4": ["004"],
        '"\\(<b>': [],
    }

    assert {words: found_rows(auditor, words, "period=2026-10") for words in expected} == expected
    searched = auditor.post("/records", {"reference": "道路硬化"}).html
    assert re.search(
        r'"record-filter"[^>]*method="post">(?s:(?!</form>).)*"reference" value="道路硬化"', searched
    )
    for period, count in (("2026-10", 2), ("2026-09", 0)):
        filtered = auditor.post("/records", {"reference": "道路硬化", "period": period})
        assert filtered.html.count("/finance/2026-10/") == count


def test_a_list_is_searched_by_its_amounts_and_never_by_name(desk: Desk, county: Path):
    listed = min(county.glob("content_private/*/qingshi/subsidy/*.csv"))
    head, first = (line.split(",") for line in listed.read_text("utf-8").splitlines()[:2])
    auditor = desk.person("auditor")

    assert first[0] in found_rows(auditor, first[head.index("金额")], "item=subsidy")
    assert found_rows(auditor, first[head.index("户主")]) == []


@in_county(lean_git_county)
def test_the_search_stays_within_the_auditors_places(desk: Desk, county: Path):
    commit_october(county, "09,买龙舟,43000")

    assert found_rows(desk.person("auditor"), "龙舟") == ["002"]
    assert found_rows(desk.person("auditor", "baiyun"), "龙舟") == []


def test_the_clerks_board_shows_the_words_that_were_asked(desk: Desk, county: Path):
    commit_october(county, "09,买纸,368")
    send(desk.person("auditor"), f"{OCTOBER}/002", "<b>发票呢")

    assert "&lt;b&gt;发票呢" in desk.person("clerk").get("/").html

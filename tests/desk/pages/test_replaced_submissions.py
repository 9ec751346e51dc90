"""What is replaced, reverted or entered again is told truly to the colleague, the reviewer and the public."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.compare.corrections.published_corrections import read_histories
from generator.compare.versions.kept_histories import KeptHistories
from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD, QINGSHI, Desk, Person
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TITLE,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
    work_of,
)
from tests.support.desk.rows import register_county, rows_of, send
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

SIGNED = {"passphrase": PASSWORD}
CORRECTED = ledger(OPENING, INCOME, EXPENSE.replace("1200.00,614703.18", "1110.00,614793.18"))
NOVEMBER = ledger(
    "001,2026-11-01,,上月结转,村集体,银行,上月结转,,,614703.18,", title=TITLE.replace("10月", "11月")
)
PROJECT = {
    "主体": "村集体",
    "项目": "广场路灯",
    "预算": "6000",
    "资金来源": "村集体",
    "已付": "0",
    "进度": "未开工",
}


def passed(clerk: Person, supervisor: Person, sheet: bytes, **form: str) -> str:
    handed = hand_in(clerk, clerk.put_in("账.csv", sheet), **form)
    address = supervisor.post(handed.onward, {"act": "pass", **SIGNED}).onward
    clerk.desk.wait(minutes=3)
    return address


def revert(clerk: Person, supervisor: Person, address: str) -> None:
    asked = clerk.post(f"{address}/undo", {"reason": "交错了"}).onward
    supervisor.follow(supervisor.post(asked, SIGNED))
    clerk.desk.wait(minutes=3)


def public_corrections(county: Path) -> str:
    assert cunwu("build", "--workers", "1", cwd=county).returncode in (0, 1)
    assert cunwu("publish", county.parent / "www", cwd=county).returncode == 0
    page = (county.parent / "www/current/qingshi/corrections/index.html").read_text("utf-8")
    return " ".join(re.sub("<[^>]+>", " ", page).split())


def test_money_that_opens_in_another_account_gets_no_tick(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    passed(clerk, supervisor, ledger())
    sheet = NOVEMBER.decode("gbk").replace("银行", "现金").encode("gbk")

    text = supervisor.get(hand_in(clerk, clerk.put_in("账.csv", sheet)).onward).text

    assert "上期结余接得上" not in text
    assert re.search("请多看一眼.*现金.*银行|请多看一眼.*银行.*现金", text)


@pytest.mark.soak
def test_advice_to_the_reviewer_is_not_among_what_villagers_will_see(desk: Desk):
    clerk = desk.person("clerk")
    form = {"seen": clerk.get("/contacts/qingshi").field("seen"), "title.0": "村委会", "phone.0": "12345"}

    page = desk.person("supervisor").get(clerk.post("/contacts/qingshi", form).onward)

    card = page.html.partition("村民会看到")[2].partition("</section>")[0]
    assert ("12345" in card, "请拨一下" in card, "请拨一下" in page.text) == (True, False, True)


@pytest.mark.soak
@in_county(register_county)
def test_a_figure_typed_over_a_colleagues_is_told_to_her_and_to_the_reviewer(desk: Desk):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    hand_in(clerk, send(clerk, clerk.get("/rows/qingshi/projects/form"), PROJECT))
    desk.wait(minutes=1)
    form = re.findall('href="([^"]*form[?][^"]*)"', township.get("/rows/qingshi/projects").html)[0]
    hand_in(township, send(township, township.get(form.replace("&amp;", "&")), {"预算": "8000"}))

    text = desk.person("supervisor").get(waiting(clerk)).text
    assert re.search("换掉了.*先交的.*预算.*6000.00 → 8000.00", text)
    assert ["换掉" in person.board().text for person in (clerk, township)] == [True, False]
    township.post(f"/done/{waiting(clerk)[-16:]}/undo", {"reason": "填错"})
    assert re.search("6,?000.00", clerk.get(waiting(clerk)).text)


def test_a_sheet_that_goes_over_a_colleagues_is_told_to_her_and_to_the_reviewer(desk: Desk):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    first = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward
    draft = township.put_in("账.csv", CORRECTED)

    second = hand_in(township, draft, over=hand_in(township, draft).field("over")).onward

    assert re.search("换掉了.*先交的.*支出.*1200.00 → 1110.00", desk.person("supervisor").get(second).text)
    assert ["换掉了这一份" in clerk.get(address).text for address in ("/", first)] == [True, True]


@pytest.mark.soak
@in_county(register_county)
def test_a_ledger_that_returns_after_a_revert_keeps_its_numbers_and_links(desk: Desk, county: Path):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    project = rows_of(county, "projects")[0]
    payment = EXPENSE.replace("修水渠", f"付{project['项目']}款")
    cited = payment.replace("款,", f"款（项目 {project['项目号']}）,")
    revert(clerk, supervisor, passed(clerk, supervisor, ledger(OPENING, INCOME, cited)))

    passed(
        clerk,
        supervisor,
        ledger(OPENING, payment.replace("003", "002").replace("614703", "611703")),
        reason="记重",
    )

    row = rows_of(county, "finance", "2026-10")[-1]
    assert (row["序号"], row["摘要"]) == ("003", cited.split(",")[3])


@pytest.mark.soak
def test_a_list_beside_the_county_is_reviewed_as_the_correction_that_it_is(tmp_path: Path):
    county, lists = lean_git_county(tmp_path / "county"), Repo(tmp_path / "lists")
    (county / "content_private").rename(lists.root / "private")
    lists.commit()
    changed(
        county,
        "site_config/county.yaml",
        ("private_content: content_private", "private_content: ../lists/private"),
    )
    git(county, "commit", "--quiet", "--all", "--message=名单")
    rows = (lists.root / "private" / QINGSHI / "subsidy/2026Q3--elderly.csv").read_text("utf-8").splitlines()
    clerk = Desk(county, tmp_path / "home").person("clerk")
    sheet = "\n".join((*rows[:-1], "")).encode()

    draft = clerk.put_in("青石村2026年第三季度高龄津贴.csv", sheet, item="subsidy", slug="elderly")
    text = clerk.follow(hand_in(clerk, draft, reason="多列了一户")).text

    assert ("认不出" in text, f"{len(rows) - 2} 行名单" in text) == (False, True)
    assert clerk.get(work_of(draft)).status == 404


@pytest.mark.soak
def test_the_public_record_keeps_a_month_that_followed_and_calls_new_days_new_days(desk: Desk, county: Path):
    changed(county, "site_config/county.yaml", ("2026-10-20", "2026-12-18"))
    git(county, "commit", "--quiet", "--all", "--message=年底")
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    passed(clerk, supervisor, ledger())
    passed(clerk, supervisor, NOVEMBER)
    public_corrections(county)
    address = passed(clerk, supervisor, CORRECTED, reason="金额抄错", posted_from="2026-11-22")
    before = public_corrections(county)
    assert "跟着改" in before
    supervisor.follow(
        supervisor.post(f"{address}/posting", {"posted_from": "2026-11-23", "again": "1", **SIGNED})
    )
    again = public_corrections(county)

    revert(clerk, supervisor, address)

    after = public_corrections(county)
    assert "交错了" in after
    assert ("改了或删了" in again + after, "张贴的日子或地点改了" in again, "跟着改" in after) == (
        False,
        True,
        True,
    )


@pytest.mark.soak
def test_a_history_that_is_kept_in_memory_follows_corrections_and_publications(desk: Desk, county: Path):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    config, kept = desk.context.whole_county().config, KeptHistories()
    folders = [village.folder for village in desk.context.whole_county().county.villages]
    kept.of(QINGSHI, folders, config)

    for sheet in (ledger(), CORRECTED):
        passed(clerk, supervisor, sheet, reason="金额抄错")
        public_corrections(county)
        assert kept.of(QINGSHI, folders, config) == read_histories(config, [QINGSHI])[QINGSHI]


@pytest.mark.soak
def test_days_that_were_asked_for_a_table_are_not_signed_onto_its_correction(desk: Desk, county: Path):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    first = passed(clerk, supervisor, ledger())
    days = {"posted_from": "2026-11-23", "posted_to": "2026-12-15", "place": ""}
    asked = clerk.post(f"{first}/ask-posting", days).onward
    passed(clerk, supervisor, CORRECTED, reason="金额抄错")

    answers = [supervisor.post(address, days | SIGNED).status for address in (asked, f"{first}/posting")]

    assert answers == [409, 409]
    assert "2026-11-23" not in (county / "content" / QINGSHI / "publications.csv").read_text("utf-8")


def test_a_nil_that_a_table_has_replaced_cannot_be_reverted(desk: Desk, county: Path):
    changed(county, "site_config/county.yaml", ("2026-10-20", "2026-12-18"))
    git(county, "commit", "--quiet", "--all", "--message=年底")
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    clerk.post("/nil", {"village": "qingshi", "period": "finance/2026-10"})
    nil = supervisor.post(waiting(supervisor), {"act": "pass", **SIGNED}).onward
    passed(clerk, supervisor, ledger(), reason="有收支")

    answer = clerk.post(f"{nil}/undo", {"reason": "交错了"})

    assert (answer.status, "不能整份撤回" in answer.text) == (409, True)


@pytest.mark.soak
def test_the_clerk_is_told_that_her_posting_also_counts_for_the_months_that_follow(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    passed(clerk, supervisor, ledger())
    passed(clerk, supervisor, NOVEMBER)

    assert "也会登记给" in clerk.get(f"{work_of(clerk.put_in('账.csv', CORRECTED))}/submit").text

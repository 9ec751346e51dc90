"""A merge request's comment shows what changes, and repeats no free text."""

from __future__ import annotations

import html
import re
from pathlib import Path

import pytest

from generator.check.reports.report_formats import quoted
from generator.core.values.finding import Finding, Place
from generator.publish.review.request_comment import CommentedFile, Review, request_comment
from tests.support.cli import cunwu
from tests.support.counties import AS_OF, EXAMPLES, changed, county_at
from tests.support.git.repositories import Repo, copy_of

pytestmark = pytest.mark.slow

VILLAGE = "content/dong/he"
JANUARY = f"{VILLAGE}/finance/2026-01.csv"
ELECTION = f"{VILLAGE}/election/2026-01-20.yaml"
RULES = f"{VILLAGE}/village_rules/2026.md"
HEADER = "日期,摘要,收入,支出\n"
ENTRIES = "2026-01-01,上月结转,90000,\n2026-01-05,修路砂石,,18470\n2026-01-09,买纸,,960\n"
BOOKS_HEADER = "日期,主体,账户,类别,摘要,收入,支出\n"
BANK = "2026-01-01,村集体,银行,上月结转,上月结转,90000,\n2026-01-05,村集体,银行,杂项甲,修路砂石,,7800\n"
CASH = "2026-01-01,村集体,现金,上月结转,上月结转,2000,\n2026-01-09,村集体,现金,办公费,买纸,,260\n"
REGISTER = """项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明
财务收支,2026-01,1,公开,报账员,村务监督委员会,2026-02-02,2026-02-03,2026-02-13,村委会公开栏,
财务收支,2026-01,2,更正,报账员,村务监督委员会,2026-02-14,2026-02-15,2026-02-25,村委会公开栏,数字写反了
"""
TALLY = """选举日: 2026-01-20
登记选民: 800
参加投票: 700
候选人:
  - {姓名: 周甲, 职务: 主任, 得票: 371, 结果: 当选}
  - {姓名: 吴乙, 职务: 主任, 得票: 321, 结果: 未当选}
"""


def make_county(root: Path) -> None:
    repo = Repo(county_at(root, EXAMPLES / "good/empty-register"))
    repo.write(JANUARY, HEADER + ENTRIES)
    repo.write(ELECTION, TALLY)
    repo.write(RULES, "# 村规民约\n\n第一条 养狗要拴绳。\n\n第三条 乱倒垃圾的，交清理费50元。\n")
    repo.commit()
    repo.git("checkout", "--quiet", "-b", "mine")


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    return Repo(copy_of(make_county, tmp_path / "county"))


def comment_on(root: Path, span: str = "main..mine") -> str:
    options = ("--as-of", str(AS_OF), "--workers", "1", "--format", "markdown")
    done = cunwu("check", "--root", root, "--range", span, "--proposed", *options)
    assert done.returncode in (0, 1), done.stderr
    return html.unescape(done.stdout)


def on_main(county: Repo, file: str, content: str) -> None:
    county.write(file, content)
    county.commit()
    county.git("branch", "--force", "main")


def propose(county: Repo, message: str = "记录") -> str:
    county.commit(message)
    return comment_on(county.root)


def test_a_reason_is_masked_and_explains_only_its_own_commit(county: Repo):
    changed(county.root, JANUARY, ("18470", "13470"))
    county.commit()
    changed(county.root, JANUARY, ("960", "690"))

    comment = propose(county, "更正原因: 会计张建国把数字写反了")

    assert "写反了；另有改动未说明原因" in comment
    assert "张建国" not in comment


def test_a_reason_may_be_given_in_the_register(county: Repo):
    changed(county.root, JANUARY, ("960", "690"))
    county.write(f"{VILLAGE}/publications.csv", REGISTER)

    assert "原因：数字写反了" in propose(county)


def test_removing_text_anywhere_omits_every_reason(county: Repo):
    changed(county.root, ELECTION, ("371", "372"))
    changed(county.root, JANUARY, ("修路砂石", "修路"))

    comment = propose(county, "更正原因: 去掉砂石")

    assert "摘要改了" in comment
    assert "砂石" not in comment
    assert "未说明原因" not in comment


def test_a_refiled_election_names_only_the_remaining_candidates(county: Repo):
    (county.root / ELECTION).unlink()
    county.write(ELECTION.replace("-20", "-21"), TALLY.replace("-20", "-21").replace("周甲", "郑丙"))

    comment = propose(county)

    assert "2026年1月20日" in comment
    assert "郑丙" in comment
    assert "371" in comment
    assert "周甲" not in comment


def test_a_changed_rule_shows_its_own_number_and_its_amounts(county: Repo):
    changed(county.root, RULES, ("50元", "500元"))

    comment = propose(county)

    assert "50元 → 500元" in comment
    assert "条款 3" in comment or "第三条" in comment
    assert "垃圾" not in comment


def test_a_ledger_moved_to_another_village_is_withdrawn_with_its_figures(county: Repo):
    county.git("mv", JANUARY, "content/dong/xi/finance/2026-03.csv")

    changes = propose(county).partition("新的记录")[0]

    assert "整份撤下" in changes
    assert "18,470元" in changes


def test_a_village_that_moves_withdraws_nothing(county: Repo):
    county.git("mv", VILLAGE, "content/dong/hexin")
    changed(county.root, "content/dong/hexin/finance/2026-01.csv", ("960", "690"))

    comment = propose(county)

    assert "960元 → 690元" in comment
    assert "整份撤下" not in comment


def test_a_new_notice_is_listed_without_its_text(county: Repo):
    notice = (county.root / "content/dong/xi/notice/2026-02-20.yaml").read_bytes()
    county.write(f"{VILLAGE}/notice/2026-02-20.yaml", notice)

    comment = propose(county)

    assert "2026年2月20日" in comment
    assert "蓄水池" not in comment


def test_nothing_is_quoted_if_any_commit_fails_the_privacy_scan(county: Repo):
    changed(county.root, JANUARY, ("买纸", "买纸 电话13912345678"))
    county.commit()
    changed(county.root, JANUARY, (" 电话13912345678", ""), ("18470", "13470"))

    comment = propose(county)

    assert "❌" in comment
    assert "没有通过个人信息检查" in comment
    assert "470" not in comment


def test_small_edits_do_not_crowd_out_a_large_one(county: Repo):
    padding = "".join(f"2026-01-02,零星{number},,1\n" for number in range(60))
    changed(county.root, JANUARY, ("2026-01-05", f"{padding}2026-01-05"), ("18470", "13470"))

    comment = propose(county)

    assert "18,470元 → 13,470元" in comment
    assert "还有 11 行没有列出" in comment


def test_a_long_comment_counts_what_it_omits_and_keeps_its_findings():
    entries = [CommentedFile(f"村{number}", ["改" * 500], "写错了") for number in range(299)]
    entries.append(CommentedFile("最后一个村", ["改" * 500], is_unexplained=True))
    findings = [Finding.of("setup-broken", Place("a.yaml"), problem="坏了")] * 5000

    comment = request_comment(Review(entries), findings, "检查", "")

    assert len(comment) < 65_000
    assert f"还有 {300 - comment.count('#### ')} 份没有列出" in comment
    assert "最后一个村" in comment
    assert "setup-broken" in comment


@pytest.mark.parametrize("text", ["@all", "#12", "!12", "https://a.invalid", "www.a.invalid", ":smile:"])
def test_decoded_text_is_not_a_mention_or_a_link(text: str):
    shown = html.unescape(quoted(text))

    assert text not in shown
    assert shown.replace("\u2060", "") == text


def test_a_word_that_changes_spending_is_shown_with_the_totals_and_its_reason(county: Repo):
    on_main(county, JANUARY, BOOKS_HEADER + BANK + CASH)
    county.write(f"{VILLAGE}/words.csv", "item,column,word,standard\nfinance,category,杂项甲,归还借款\n")

    comment = propose(county, "更正原因: 这笔是还钱")

    assert all(text in comment for text in ("8,060.00", "260.00", "7,800.00", "原因：这笔是还钱"))
    assert "杂项甲" not in comment


def test_the_name_of_a_renamed_account_is_quoted_neither_as_such_nor_in_the_reason(county: Repo):
    on_main(county, JANUARY, BOOKS_HEADER + BANK.replace("银行", "老榆树存折") + CASH)
    changed(county.root, JANUARY, ("01,村集体,老榆树存折", "01,村集体,银行"), ("老榆树存折", "银行"))

    comment = propose(county, "更正原因: 不叫老榆树存折")

    assert "（文字） → 银行" in comment
    assert "老榆树" not in comment


def test_an_earlier_version_that_cannot_be_read_is_said_to_be_uncompared(county: Repo):
    on_main(county, ELECTION, "选举日: [\n")
    county.write(ELECTION, TALLY)

    assert "原来的一版读不了" in propose(county)


def test_a_later_month_whose_balances_are_computed_is_listed(county: Repo):
    on_main(county, f"{VILLAGE}/finance/2026-02.csv", HEADER + "2026-02-03,订报纸,,720\n")
    changed(county.root, JANUARY, ("18470", "13470"))

    comment = propose(county)

    assert "2026年2月" in comment
    assert "没有直接改动，只是随前面的期间变动" in comment


def test_an_amount_that_becomes_text_or_empty_shows_only_the_old_figure(county: Repo):
    changed(county.root, JANUARY, ("18470", "问老周"), ("960", ""))

    comment = propose(county)

    assert re.search("18,470[^→]*→ （文字）", comment)
    assert re.search("960[^→]*→ （空）", comment)

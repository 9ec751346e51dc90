"""The auditor's report names no author that is not proved, and no amount that is not known."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.git.proved_authors import Push, authors_by_path
from tests.support.git.authors import commit, key_at
from tests.support.git.repositories import Repo
from tests.support.publish.shown_county import AUGUST, HEAD, REGISTER, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

SEPTEMBER = f"{HEAD}001,2026-09-03,记-001,付路灯电费,村委会,银行,水电费,,700.00,,\n"


def test_a_key_that_signed_only_the_last_commit_of_a_file_is_not_named(tmp_path: Path):
    repo, (key, signed) = Repo(tmp_path / "county"), key_at(tmp_path / "key")
    old = commit(repo, "site_config/allowed_signers", f"admin {key}")
    commit(repo, "a.csv", "99000")
    commit(repo, "a.csv", "99000 元", *signed)
    new = commit(repo, "b.csv", "1", *signed)

    authors = authors_by_path(repo.root, old, new, [Push(old, new, "c1")])

    assert authors == {"a.csv": {"account:c1"}, "b.csv": {"account:c1", "key:admin"}}


@pytest.mark.parametrize("order", [1, -1])
def test_a_merge_that_puts_an_old_version_back_is_by_its_pusher(tmp_path: Path, order: int):
    repo = Repo(tmp_path / "county")
    first, old = commit(repo, "a.csv", "3000"), commit(repo, "a.csv", "300")
    side = repo.git("commit-tree", "-m", "空", "-p", first, f"{first}^{{tree}}").strip()
    first_side, other = (old, side)[::order]
    new = repo.git("commit-tree", "-m", "合", "-p", first_side, "-p", other, f"{first}^{{tree}}").strip()

    assert authors_by_path(repo.root, old, new, [Push(old, new, "c2")]) == {"a.csv": {"account:c2"}}


def test_a_book_that_goes_to_another_entity_counts_with_its_closing_balance(county: ShownCounty):
    county.write(AUGUST, (county.root / AUGUST).read_text("utf-8").replace("村委会", "村集体"))
    county.publish()

    assert county.correction_summaries() == [("2026年8月 财务收支", "改动", "49000.00")]


def test_a_table_in_the_place_of_nothing_to_report_is_reported_with_its_amount(county: ShownCounty):
    nil = "财务收支,2026-09,1,本期无,报账员,村务监督委员会,2026-09-24,,,,\n"
    county.append(REGISTER, nil)
    county.publish()
    county.edit(REGISTER, nil, "")
    county.write(f"{VILLAGE}/finance/2026-09.csv", SEPTEMBER)
    county.publish()

    assert county.correction_summaries() == [("2026年9月 财务收支", "改动", "700.00")]
    assert "支出合计" in county.served("corrections/index.html")


def test_a_month_that_a_purge_drops_has_an_unknown_amount_and_the_purge_s_signer(county: ShownCounty):
    key = county.root.parent / "key"
    county.write("site_config/allowed_signers", f"admin {key_at(key)[0]}")
    county.commit()
    purge_options = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", key)
    county.run("privacy", "purge", "--file", AUGUST, *purge_options, "--yes")
    county.publish()

    (gone,) = (correction for correction in county.corrections() if correction["kind"] == "整份撤下")

    assert (gone["author"], gone["reason"]) == ("钥匙 admin 签名", "误写姓名")
    report = county.run("diff", "--corrections", "2026-01-01", "2099-12-31")
    assert "金额不明" in report
    assert "不涉及金额" not in report


def test_an_account_that_pushes_a_rewritten_history_is_the_author_of_nothing(tmp_path: Path):
    repo = Repo(tmp_path / "county")
    first, replaced = commit(repo, "a.csv", "900"), commit(repo, "a.csv", "2900")
    repo.git("reset", "--quiet", "--hard", first)
    new = commit(repo, "a.csv", "2900 元")

    assert authors_by_path(repo.root, first, new, [Push(replaced, new, "keeper")]) == {"a.csv": {"?"}}

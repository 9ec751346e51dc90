"""The life of one row, as ``cunwu log``, the API and the public page tell it."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from generator.api import open_county
from tests.support.cli import cunwu
from tests.support.once import as_first_made
from tests.support.pages.corrections import LINE, words
from tests.support.pages.drawing import LEDGER
from tests.support.pages.public_corrections import SEPTEMBER, Public
from tests.support.publish.listed_county import RAISED, county_with_list
from tests.support.publish.shown_county import AUGUST, LIST, ShownCounty
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

OPENING = "01,,上月结转,村集体,银行,上月结转,,"
STAMPS = "03,记-019,买邮票,村集体,银行,办公费,,20.00"
EXPLAINED = "改\n\n更正原因: 金额录错\n编制: 乡镇代理会计\n审核: 监委会（account-liuhe-4f5e）\n"
RULES = "名称: 柳河村村规民约\n通过日期: '2026-06-22'\n施行日期: '2026-07-01'\n条款:\n"
SWEEP, WATER, GRAZE = "每周五打扫院坝。", "灌溉轮流放水。", "牲畜圈养。"


def gate(amount: str, label: str = "闸门刷漆") -> str:
    return f"17,记-020,{label},村集体,银行,维修养护,,{amount}"


def ledger(*rows: str, opening: int = 9000, month: str = "09") -> str:
    lines, balance = [], opening
    for number, row in enumerate((OPENING, *rows), 1):
        balance -= int(float(row.rpartition(",")[2] or 0))
        lines.append(f"{number:03},2026-{month}-{row},{balance}.00,\n")
    return LEDGER + "".join(lines)


def rules(*texts: str) -> str:
    return RULES + "".join(f"  - {{条: '{n}', 内容: {text}}}\n" for n, text in enumerate(texts, 1))


class Logged(Public):
    def put(self, *_rows: str) -> None:
        self.county.put(
            "finance/2026-09.csv", ledger(gate("1830.00"), "20,记-021,电费,村集体,银行,水电费,,70.00")
        )

    def change(
        self, day: str, content: str | bytes, message: str = "改", file: str = "finance/2026-09.csv"
    ) -> str:
        self.county.put(file, content)
        commit = self.records.commit(day, message, author="zhangsan")
        self.publish(day)
        return commit

    def log(self, *names: str):
        return open_county(self.county.root).log(*names)

    def cells(self, *names: str) -> list[tuple[str, dict[str, list[str]]]]:
        (row,) = self.log(*names)
        return [(version["kind"], version["cells"]) for version in row["versions"][1:]]

    def fold(self, anchor: str) -> str:
        row = re.search(rf'<tr id="{anchor}".*?</tr>', self.content(), re.DOTALL)
        assert row is not None
        return words(row[0].partition('class="life">')[2])


@pytest.fixture
def county(tmp_path: Path) -> Logged:
    return Logged(tmp_path / "county")


def test_a_row_is_followed_through_renumbering_and_resaving(county: Logged):
    first = county.change("2026-10-11", ledger(gate("1380.00")), EXPLAINED)
    county.change("2026-10-12", ledger(gate("1380.00")).replace("\n", "\r\n").encode("gb18030"))
    county.change("2026-10-13", ledger(STAMPS, gate("1380.00")))
    county.change("2026-10-14", ledger(STAMPS, gate("1308.00")).encode("gb18030"))

    assert county.cells("柳河村", "finance", "2026-09", "记-020") == [
        ("changed", {"支出": ["1830.00", "1380.00"]}),
        ("renumbered", {"序号": ["002", "003"]}),
        ("changed", {"支出": ["1380.00", "1308.00"]}),
    ]
    assert county.log("柳河村", "记-020")[0]["versions"][1] == {
        **{"kind": "changed", "cells": {"支出": ["1830.00", "1380.00"]}, "commit": first, "author": ""},
        **{"day": "2026-10-11", "published": "2026-10-11", "reason": "金额录错"},
        **{"role": "乡镇代理会计", "reviewed": "监委会（account-liuhe-4f5e）"},
    }
    fold = county.fold("n002")
    assert re.findall(r"[\d,.]+(?=元)", fold) == ["1,830", "1,830", "1,380", "1,380", "1,308"]
    assert "<del>1,380元</del>" in county.content()
    assert "2026年10月9日 公开" in fold
    assert f"原因：金额录错 乡镇代理会计编制，监委会审核 版本 {first[:7]}" in fold
    assert "zhangsan" not in fold
    assert "account-" not in county.content() + county.content("corrections/")
    assert "2026年10月13日 补上" in county.fold("n002b")


def test_a_row_answers_to_what_is_said_written_or_linked(county: Logged):
    for names in (
        "柳河村，2026年9月 财务收支，第 2 号",
        "liuhe-finance-2026-09-002",
        "liuhe 财务收支 2026-09 2",
        "999801201000 2026-09 记-020",
        "https://example.invalid/open/en/liuhe/finance/2026-09/index.html#n002",
        f"{SEPTEMBER} 002",
        "柳河村 2026-09 刷漆",
    ):
        assert [(row["row"], row["label"]) for row in county.log(names)] == [("002", "闸门刷漆")], names


def test_a_balance_that_followed_is_no_change_but_a_typed_opening_is(county: Logged):
    county.change("2026-11-05", ledger(STAMPS, opening=7100, month="10"), file="finance/2026-10.csv")
    county.county.put("finance/2026-10.csv", ledger(STAMPS, opening=7550, month="10"))
    county.change(
        "2026-11-06",
        (county.county.root / SEPTEMBER)
        .read_text()
        .replace("1830.00,7170", "1380.00,7620")
        .replace("7100", "7550"),
    )
    assert [row["label"] for row in county.log("柳河村")] == ["闸门刷漆"]
    assert county.cells("柳河村 finance 2026-10 1") == []

    county.change("2026-11-07", ledger(STAMPS, opening=8000, month="10"), file="finance/2026-10.csv")
    assert county.cells("柳河村 finance 2026-10 1") == [("changed", {"结余": ["7550.00", "8000.00"]})]


def test_a_carried_balance_is_logged_only_once_it_is_typed_back(county: Logged):
    def carry(day: str, opening: int, month: str) -> None:
        county.county.put(f"finance/2026-{month}.csv", ledger(STAMPS, opening=opening, month=month))
        county.records.commit(day)

    carry("2026-12-01", 7100, "10")
    carry("2026-12-01", 7080, "11")
    for amount in ("1380.00", "1308.00"):
        county.change("2026-12-02", ledger(gate(amount), "20,记-021,电费,村集体,银行,水电费,,70.00"))
    carry("2026-12-03", 7622, "10")
    carry("2026-12-04", 7602, "11")
    assert [row["label"] for row in county.log("柳河村")] == ["闸门刷漆"]
    assert county.cells("柳河村 finance 2026-11 1") == []

    carry("2026-12-05", 7100, "10")
    carry("2026-12-06", 7622, "10")
    assert county.cells("柳河村 finance 2026-10 1") == [
        ("changed", {"结余": ["7622.00", "7100.00"]}),
        ("changed", {"结余": ["7100.00", "7622.00"]}),
    ]


def test_a_version_between_two_publications_is_in_the_log_and_not_on_the_page(county: Logged):
    county.county.put("finance/2026-09.csv", ledger(gate("999.00")))
    county.records.commit("2026-10-10")
    county.change("2026-10-11", ledger(gate("1380.00")))

    (row,) = county.log("柳河村 记-020")
    assert [version["published"] for version in row["versions"]] == ["2026-10-09", "", "2026-10-11"]
    assert "1,380元" in county.fold("n002")
    assert "999" not in county.fold("n002")


def test_the_register_gives_the_reason_and_a_faulty_version_is_passed_over(county: Logged):
    county.county.put("finance/2026-09.csv", ledger(STAMPS, gate("1830.00")).replace("003,", "002,"))
    faulty = county.records.commit("2026-10-10")
    county.county.register(LINE, LINE.replace(",1,公开,", ",2,更正,") + "抄错了")
    county.change("2026-10-11", ledger(gate("1380.00")))

    log = county.log("柳河村 记-020")
    assert [(version["kind"], version["reason"]) for version in log[0]["versions"]] == [
        ("added", ""),
        ("changed", "抄错了"),
    ]
    assert faulty[:7] in log.notes[0]


def test_a_row_keeps_its_history_when_its_month_is_split(county: Logged):
    head = "日期,主体,账户,类别,摘要,收入,支出\n"
    bank = "2026-10-01,村集体,银行,上月结转,上月结转,7100,\n2026-10-05,村集体,银行,办公费,买墨盒,,300\n"
    cash = "2026-10-01,村集体,现金,上月结转,上月结转,900,\n2026-10-09,村集体,现金,办公费,买纸,,{}\n".format
    for day, files in enumerate(
        (
            {"2026-10": bank + cash(96)},
            {"2026-10": bank + cash(69)},
            {"2026-10": bank, "2026-10--cash": cash(69)},
            {"2026-10--cash": cash(60)},
        ),
        start=1,
    ):
        for stem, rows in files.items():
            county.county.put(f"finance/{stem}.csv", head + rows)
        county.records.commit(f"2026-10-1{day}")

    log = county.log("柳河村")

    (row,) = log
    assert (Path(row["file"]).stem, row["row"], row["is_deleted"]) == ("2026-10--cash", "002", False)
    assert [version["cells"]["支出"][1] for version in row["versions"]] == ["96.00", "69.00", "60.00"]
    assert [(change["day"], change["amount"]) for change in log.changes] == [
        ("2026-10-12", "27.00"),
        ("2026-10-14", "9.00"),
    ]


def test_a_word_that_changes_spending_is_logged_with_the_totals_and_its_reason(county: Logged):
    rows = "2026-10-01,上月结转,上月结转,9000,\n2026-10-05,杂项甲,付老账,,7800\n2026-10-09,办公费,买纸,,260\n"
    county.county.put("finance/2026-10.csv", "日期,类别,摘要,收入,支出\n" + rows)
    county.records.commit("2026-11-01")
    county.county.put("words.csv", "item,column,word,standard\nfinance,category,杂项甲,归还借款\n")
    county.records.commit("2026-11-01", "改\n\n更正原因: 这笔是还钱")

    (change,) = county.log("柳河村").changes

    assert (change["amount"], change["reason"]) == ("7800.00", "这笔是还钱")
    assert re.findall(r"[\d,]+\.00", change["meanings"][0]) == ["8,060.00", "260.00"]


def test_articles_and_counts_of_votes_are_rows(county: Logged):
    election = (ROOT / "content/qingxi/qingshi/election/2026-04-18.yaml").read_text(encoding="utf-8")
    name, votes = re.findall(r'姓名: (\S+?),?\s[^}]*?得票: "(\d+)"', election)[0]
    county.county.put("election/2026-04-18.yaml", election)
    county.change("2026-10-10", rules(SWEEP, WATER), file="village_rules/2026.yaml")
    county.county.put("election/2026-04-18.yaml", election.replace(f'得票: "{votes}"', '得票: "400"', 1))
    county.change("2026-10-11", rules(GRAZE, SWEEP, WATER), file="village_rules/2026.yaml")
    county.change("2026-10-12", rules(GRAZE, "每周六打扫院坝。", WATER), file="village_rules/2026.yaml")

    changes = [("renumbered", {"条": ["1", "2"]}), ("changed", {"内容": [SWEEP, "每周六打扫院坝。"]})]
    assert county.cells("柳河村村规民约 第二条") == changes
    assert county.cells("https://example.invalid/liuhe/village_rules/2026/#a2") == changes
    assert county.cells("柳河村 election 候选人", name) == [("changed", {"得票": [votes, "400"]})]
    assert f"<del>{SWEEP}</del>" in county.content("village_rules/2026/")
    assert f"<del>{votes}票</del>" in county.content("election/2026-04-18/")


@pytest.mark.parametrize(
    ("was", "now", "hidden"),
    [
        ("闸门刷漆 " + "139" + "0" * 4 + "1234", "闸门刷漆", "00001234"),
        ("慰问张建国", "慰问张某", "建国"),
        ("慰问张建国", "慰问癌症病人", "建国"),
    ],
)
def test_no_version_repeats_personal_data(county: Logged, was: str, now: str, hidden: str):
    county.change("2026-10-11", ledger(gate("1830.00", was)))
    county.change("2026-10-12", ledger(gate("1830.00", now)))

    (row,) = county.log("柳河村 记-020")
    assert len(row["versions"]) == 3
    assert hidden not in json.dumps([version["cells"] for version in row["versions"]], ensure_ascii=False)
    assert hidden not in county.fold("n002")


def test_the_fold_names_no_person_whoever_the_commit_or_the_register_names(county: Logged):
    county.county.register(LINE.replace("报账员", "会计王秀英"))
    county.change("2026-10-11", ledger(gate("1380.00")), "改\n\n编制: 张建国\n审核: 监委会（李桂兰）、赵六\n")
    county.change("2026-10-12", ledger(gate("1308.00")))

    fold = county.fold("n002")
    assert fold.count("监委会审核") == 2
    assert not re.findall("秀英|建国|桂兰|赵六|zhangsan|编制", fold)


def everything_told(county: ShownCounty, *names: str) -> str:
    return county.run("log", "青石村", *names) + county.run("log", "青石村", *names, "--format", "json")


def test_a_purged_value_is_in_no_version_though_the_build_had_cached_it(
    tmp_path_factory: pytest.TempPathFactory, tmp_path: Path
):
    county = ShownCounty(as_first_made(tmp_path_factory, county_with_list))
    name = "张建国"
    for old, new in (("维修水渠", f"付{name}修渠"), (f"付{name}修渠", "维修东渠")):
        county.edit(AUGUST, old, new)
        county.commit("--message", f"更正原因: 和{name}核对过")
        county.publish()
    assert name in everything_told(county, "记-001")
    assert "<del>（文字不再显示）</del>" in county.served("finance/2026-08/index.html")

    (tmp_path / "name").write_text(name, "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--unsigned", "--yes")
    county.commit()
    county.run("privacy", "purge", "--value-from", tmp_path / "name", *why)
    text = everything_told(county, "记-001")
    county.publish()

    page = county.served("finance/2026-08/index.html")
    assert "付【已清除】修渠" in text
    assert "<del>付【已清除】修渠</del>" in page
    assert name not in text + everything_told(county) + page


def test_a_list_has_only_its_totals_told_on_display_and_after_it(tmp_path_factory: pytest.TempPathFactory):
    county = ShownCounty(as_first_made(tmp_path_factory, county_with_list))
    county.write(LIST, RAISED.replace("冉某戊", "孙某丁"))
    county.run("privacy", "seal")
    county.commit("--message", "更正原因: 冉某戊换成孙某丁")

    for day, is_on_display in (("2026-09-25", True), ("2026-12-01", False)):
        county.edit("site_config/county.yaml", "2026-09-25", day)
        county.run("privacy", "expire")
        county.publish()

        text, page = everything_told(county), county.served("subsidy/2026Q2--elderly/index.html")
        assert "250.00 → 300.00" in text
        assert not re.findall("某戊|某壬|某丁", text)
        assert ("孙某丁" in page) is is_on_display
        assert "某戊" not in page
        assert 'class="life"' not in page
        refused = cunwu("log", "青石村", "subsidy", "001", cwd=county.root)
        assert refused.returncode == 2
        assert "名单不逐行留历史" in refused.stderr


def test_the_command_tells_a_deleted_row_a_missing_one_and_a_shallow_clone(county: Logged, tmp_path: Path):
    county.change("2026-10-11", ledger(gate("1380.00")), EXPLAINED)
    root, shallow = county.county.root, tmp_path / "shallow"
    county.records.git("clone", "--quiet", "--depth", "1", root.as_uri(), str(shallow))

    deleted = cunwu("log", "柳河村", "记-021", cwd=root).stdout
    assert deleted.startswith("柳河村 2026年9月 财务收支 003 「电费」（这一行已经删去）\n  2026-10-01 写入")
    assert "2026-10-11 删去" in deleted
    missing = cunwu("log", SEPTEMBER, "99", cwd=root)
    assert (missing.returncode, missing.stderr) == (2, "柳河村 2026年9月 财务收支的版本历史里没有「99」\n")
    cut = json.loads(cunwu("log", "柳河村", "记-020", "--format", "json", cwd=shallow).stdout)
    assert [(version["kind"], version["reason"]) for version in cut["rows"][0]["versions"]] == [
        ("earliest", "")
    ]
    assert "git fetch --unshallow" in cut["notes"][0]

"""What was public is what the publication log says was public: no commit's day, no register can deny it."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.compare.corrections.published_corrections import with_log
from generator.compare.versions.history_index import read_timeline
from generator.compare.versions.public_versions import public_versions
from generator.render.village.correction_feeds import correction_news
from tests.support.pages.corrections import LINE, RIGHT, ROWS, compared_lines, words
from tests.support.pages.drawing import draw, ledger, page_at
from tests.support.pages.public_corrections import SEPTEMBER, VILLAGE, Public

pytestmark = pytest.mark.slow

# So long that a line more or less leaves it the same file for git.
MANY = tuple(f"{day},电费,村集体,银行,水电费,,10.00,{620 - 10 * (day - 5)}.00" for day in range(6, 26))


@pytest.fixture
def public(tmp_path: Path) -> Public:
    return Public(tmp_path / "county")


def test_a_change_on_the_day_of_publication_is_a_correction(public: Public):
    public.put(*RIGHT)
    public.records.commit("2026-10-09", "更新")
    public.publish("2026-10-09")

    assert public.correction_summaries() == ["changed 2026-10-09"]
    assert "办公用品：380元 → 308元" in public.list()
    assert "<del>380元</del> → <b>308元</b>" in public.content()


def test_a_commit_that_claims_an_earlier_day_hides_nothing(public: Public):
    public.put(*RIGHT)
    public.records.commit("2026-09-01", "更新")
    assert public.correction_summaries() == ["changed 2026-10-20"]

    public.publish("2026-10-15")
    assert public.correction_summaries() == ["changed 2026-10-15"]


def test_the_page_says_the_same_before_and_after_the_publication_that_registers_it(public: Public):
    public.put(*RIGHT)
    public.records.commit("2026-10-11", "改\n\n更正原因: 抄错\n")
    before = [page.content for page in draw(public.book()).pages]
    public.publish("2026-10-20")

    assert [page.content for page in draw(public.book()).pages] == before


def test_a_month_that_is_taken_away_with_its_line_in_the_register_is_reported(public: Public):
    public.county.register()
    (public.county.root / SEPTEMBER).unlink()
    public.records.commit("2026-10-09", "更新")

    for _times in range(2):
        assert public.correction_summaries() == ["removed 2026-10-20"]
        assert "2026年9月 财务收支" in public.list()
        public.publish("2026-10-20")


def test_a_record_that_is_called_otherwise_is_held_against_what_it_was(public: Public):
    public.put(*ROWS, *MANY)
    public.records.commit("2026-10-10")
    public.publish("2026-10-10")
    changed = (public.county.root / SEPTEMBER).read_text(encoding="utf-8").replace("办公用品", "打印纸")
    public.county.put("finance/2026-09--bank.csv", changed)
    (public.county.root / SEPTEMBER).unlink()
    public.records.commit("2026-10-11")

    assert [entry.kind for entry in public.entries()] == ["moved", "changed"]
    assert "原来公开在「2026年9月 财务收支」" in public.list()
    assert "办公用品 → 打印纸" in public.list()


def test_a_village_whose_folder_moves_keeps_its_record_and_its_corrections(public: Public):
    public.put(*RIGHT)
    public.records.commit("2026-10-10")
    public.publish("2026-10-10")
    public.county.write("content/dongshan/township.yaml", 'name: 东山镇\ncode: "999802000000"\n')
    village = public.county.root / VILLAGE
    shutil.move(village, public.county.root / "content/dongshan/liuhe")
    ledger_now = public.county.root / "content/dongshan/liuhe/finance/2026-09.csv"
    public.county.write("content/dongshan/liuhe/notice/2026-10-11.yaml", "标题: 通知\n")
    public.records.commit("2026-10-11", "移")
    assert public.correction_summaries() == ["changed 2026-10-10"]

    ledger_now.write_text(ledger(*ROWS), encoding="utf-8")
    public.records.commit("2026-10-12", "改回")
    assert public.correction_summaries() == ["changed 2026-10-20", "changed 2026-10-10"]
    public.publish("2026-10-12")
    assert public.correction_summaries() == ["changed 2026-10-12", "changed 2026-10-10"]


def test_a_village_that_is_gone_with_its_folder_is_reported_its_township(public: Public):
    shutil.rmtree(public.county.root / VILLAGE)
    public.records.commit("2026-10-10")

    for _times in range(2):
        history = read_timeline(public.county.root / "content", "content").split_by_folder(
            ["yunxi/_township"], "content"
        )
        versions = public_versions(with_log(history, public.config)["yunxi/_township"].logged)
        assert {versions[0].path for versions in versions.values()} == {SEPTEMBER}
        public.publish("2026-10-10")


def test_an_uncommitted_publication_is_reported_with_what_the_log_proves(public: Public):
    public.put(ROWS[0], ROWS[1].replace("380.00", "90380.00"))
    public.publish("2026-10-10")
    public.put(*RIGHT)
    public.publish("2026-10-11")

    assert public.correction_summaries() == ["changed 2026-10-11", "changed 2026-10-10"]
    assert "在记录历史里找不到。公开日志证明：2026年10月10日公开，校验值" in public.list()


def test_a_correction_keeps_its_day_and_hash_when_history_is_rewritten(public: Public):
    public.put(*RIGHT)
    public.records.commit("2026-10-10")
    public.records.git("checkout", "--quiet", "--orphan", "new")
    public.records.commit("2026-10-10", "全部")

    (correction,) = public.entries()
    assert correction.before is not None
    assert f"2026年10月9日公开，校验值 {correction.before.digest[:8]}" in public.list()


def test_a_commit_that_was_never_published_is_no_correction(public: Public):
    public.put(*RIGHT)
    public.records.commit("2026-10-10", "改\n\n更正原因: 抄错\n")
    public.put(*ROWS)
    public.records.commit("2026-10-11", "改回")
    assert public.correction_summaries() == []

    public.put(*RIGHT)
    public.records.commit("2026-10-12", "改\n\n更正原因: 核对票据\n")
    assert public.correction_summaries() == ["changed 2026-10-20 核对票据"]


def test_a_version_that_was_published_from_a_branch_is_found_after_the_merge(public: Public):
    public.records.git("checkout", "--quiet", "-b", "submission")
    public.put(*RIGHT)
    public.records.commit("2026-10-10")
    public.publish("2026-10-10")
    public.put(ROWS[0], ROWS[1].replace("380.00", "300.00").replace("620.00", "700.00"))
    public.records.commit("2026-10-11")
    public.records.git("checkout", "--quiet", "main")
    public.records.merge("submission", "2026-10-12", "采用")

    assert "办公用品：308元 → 300元" in public.list()
    assert "找不到" not in public.list()


def test_an_encoding_that_changed_is_no_correction(public: Public):
    text = ledger(*ROWS).replace("\n", "\r\n")
    public.county.put("finance/2026-09.csv", text.encode("gb18030"))
    public.records.commit("2026-10-10")
    public.publish("2026-10-10")

    assert public.correction_summaries() == []
    assert len(public.book().corrections.replaced) == 1


def test_a_list_of_persons_whose_display_is_over_was_not_corrected(public: Public):
    county = public.county
    item = county.book().config.catalogue.versions["subsidy"][-1]
    header, example = (
        ",".join(str(getattr(field, name)) for field in item.schema.fields) for name in ("name", "example")
    )
    county.put_private("subsidy/2026Q3--elderly.csv", f"{header}\n{example}\n")
    county.put(
        "subsidy/2026Q3--elderly.sealed.yaml", f'rows: "1"\ntotals:\n  金额: "100.00"\nroot: {"a" * 64}\n'
    )
    public.records.git("add", "content")
    public.records.commit("2026-10-10")
    public.publish("2026-10-10")
    (county.root / "content_private/yunxi/liuhe/subsidy/2026Q3--elderly.csv").unlink()
    public.publish("2026-10-11")
    assert public.correction_summaries() == []

    seal = f'rows: "2"\ntotals:\n  金额: "200.00"\nroot: {"b" * 64}\n'
    county.put("subsidy/2026Q3--elderly.sealed.yaml", seal)
    public.records.commit("2026-10-12")
    assert ("户数（人数）", "1", "2") in compared_lines(public.content("corrections/"))
    assert correction_news(public.book()) == []


def test_a_correction_in_the_register_is_listed(public: Public):
    second = LINE.replace(",1,公开,", ",2,更正,").replace("2026-10-09,2026-10-14", "2026-10-11,2026-10-12")
    public.county.register(LINE, f"{second}票据录入错误")
    public.records.commit("2026-10-11")
    assert public.correction_summaries() == ["registered 2026-10-20 票据录入错误"]
    assert "更正 1 次" in words(page_at(draw(public.book()), "finance/").content)

    public.put(*RIGHT)
    public.records.commit("2026-10-11")
    public.publish("2026-10-12")
    assert public.correction_summaries() == ["changed 2026-10-12 票据录入错误"]

    public.put(*ROWS)
    public.records.commit("2026-10-19")
    assert public.correction_summaries() == ["changed 2026-10-20", "changed 2026-10-12 票据录入错误"]


def test_a_site_that_was_put_back_is_reported_as_such(public: Public):
    public.put(*RIGHT)
    public.records.commit("2026-10-10", "改\n\n更正原因: 抄错\n")
    public.publish("2026-10-10")
    public.put_back("2026-10-11", 1)

    assert public.correction_summaries() == [
        "changed 2026-10-20 抄错",
        "put back 2026-10-11",
        "changed 2026-10-10 抄错",
    ]

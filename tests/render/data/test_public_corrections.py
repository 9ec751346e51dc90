"""What was public is what the publication log says was public: no commit's day, no register can deny it."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.pages.corrections import RIGHT, ROWS
from tests.support.pages.drawing import ledger
from tests.support.pages.public_corrections import SEPTEMBER, VILLAGE, Public

pytestmark = pytest.mark.slow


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


def test_a_month_that_is_taken_away_with_its_line_in_the_register_is_reported(public: Public):
    public.county.register()
    (public.county.root / SEPTEMBER).unlink()
    public.records.commit("2026-10-09", "更新")

    for _times in range(2):
        assert public.correction_summaries() == ["removed 2026-10-20"]
        assert "2026年9月 财务收支" in public.list()
        public.publish("2026-10-20")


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

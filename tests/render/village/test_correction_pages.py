"""更正记录: old and new on the page, who and why, and nothing that must not be shown."""

from __future__ import annotations

import re
from decimal import Decimal
from pathlib import Path

import pytest

from generator.audit.pages.correction_flags import correction_facts, flag_rules
from generator.compare.corrections.published_corrections import read_corrections
from generator.compare.versions.history_index import read_timeline
from generator.render.data.village_data import village_data
from tests.support.git.recording import Records
from tests.support.pages.corrections import LINE, RIGHT, ROWS, Corrections, compared_lines
from tests.support.pages.drawing import SmallCounty, draw, page_at
from tests.support.pages.public_corrections import Public

pytestmark = pytest.mark.slow


@pytest.fixture
def corrections(tmp_path: Path) -> Corrections:
    return Corrections(tmp_path / "county")


def test_no_address_of_anybody_is_on_a_page(corrections: Corrections):
    corrections.put(*RIGHT)
    corrections.records.commit("2026-10-12", author="wang@example.invalid")

    for content in (corrections.content(), corrections.content("corrections/")):
        assert "wang" not in content
        assert "example.invalid" not in content


@pytest.mark.parametrize("months", [("08", "09"), ("09", "08")])
def test_the_corrections_of_one_day_are_listed_newest_first(tmp_path: Path, months):
    public = Public(tmp_path)

    def publish(month: str, description: str, day: str) -> None:
        rows = f"日期,摘要,收入,支出\n2026-{month}-05,{description},,380\n"
        public.county.put(f"finance/2026-{month}.csv", rows)
        public.records.commit(day, f"更正\n\n更正原因: {month}月{description}\n")
        public.publish(day)

    for month in months:
        publish(month, "买纸", "2026-10-10")
    for month in months:
        publish(month, "买笔", "2026-10-12")

    text = public.list()
    first, second = months
    assert text.index(f"{second}月买笔") < text.index(f"{first}月买笔")


def test_a_number_that_was_taken_out_is_not_put_on_the_page_again(corrections: Corrections):
    phone = "1" + "39" + "0" * 4 + "1234"
    corrections.put(ROWS[0], ROWS[1].replace("办公用品", f"办公用品 {phone}"))
    corrections.records.commit("2026-10-10")
    corrections.put(*ROWS)
    corrections.records.commit("2026-10-12")
    content = corrections.content()

    assert phone not in content
    assert "像是个人信息，不显示" in content
    assert phone not in corrections.content("corrections/")
    assert phone not in repr(correction_facts(corrections.book()))


def test_a_held_back_record_shows_no_cell(corrections: Corrections):
    corrections.put(ROWS[0], ROWS[1].replace("380.00", "三千"))
    corrections.records.commit("2026-10-12", "改\n\n更正原因: 试\n")
    content = corrections.content("corrections/")

    assert "三千" not in content
    assert "试" in content


def corrected_list(county: SmallCounty, roots: tuple[str, str]) -> str:
    """Return the page of corrections after a sealed list grew from three rows to four."""
    item = county.book().config.catalogue.versions["subsidy"][-1]
    header = ",".join(field.name for field in item.schema.fields)
    example = ",".join(field.example for field in item.schema.fields)
    county.put_private("subsidy/2026Q1--elderly.csv", f"{header}\n{example}\n")
    county.register(
        "补贴发放,2026Q1--elderly,1,公开,民政专干,监委会,2026-04-06,2026-04-08,2026-04-23,公开栏,"
    )
    records = Records(county.root)
    for day, rows, root in (("2026-04-01", 3, roots[0]), ("2026-05-01", 4, roots[1])):
        seal = f'rows: "{rows}"\ntotals:\n  金额: "{rows}00.00"\nroot: {root}\n'
        county.put("subsidy/2026Q1--elderly.sealed.yaml", seal)
        records.git("add", "content")
        records.git("commit", "--quiet", "--message", "名单", day=day)
    checked_village = county.book().checked_village
    timeline = read_timeline(county.root / "content", "content")
    history = read_corrections(checked_village, timeline, county.book().config)
    book = village_data(checked_village, county.book().config, county.book().versions, corrections=history)
    return page_at(draw(book), "corrections/").content


def test_a_correction_of_a_list_of_persons_shows_only_length_and_sums(tmp_path: Path):
    county = SmallCounty(tmp_path / "county")

    content = corrected_list(county, ("a" * 64, "a" * 64))

    assert sorted(compared_lines(content)) == [("户数（人数）", "3", "4"), ("金额合计", "300元", "400元")]
    fields = county.book().config.catalogue.versions["subsidy"][-1].schema.fields
    assert next(field.example for field in fields if field.role == "person") not in content


def flags(corrections: Corrections) -> set[str]:
    return {flag for fact in correction_facts(corrections.book()) for flag in fact.flags}


@pytest.mark.parametrize(
    ("flag", "day", "rows"),
    [
        ("late", "2026-10-15", RIGHT),
        ("back-dated", "2026-10-12", (*ROWS, "6,补记,村集体,银行,办公费,,20.00,600.00")),
        ("vanished", "2026-10-12", ROWS[:1]),
    ],
)
def test_a_correction_that_needs_an_explanation_is_flagged_by_its_rule(
    corrections: Corrections, flag: str, day: str, rows: tuple[str, ...]
):
    corrections.put(*rows)
    corrections.records.commit(day, "改\n\n更正原因: 抄错\n")

    assert flags(corrections) == {flag}


def test_the_audit_site_gives_the_amount_the_quarter_and_the_row_of_a_correction(corrections: Corrections):
    corrections.put(*RIGHT)
    corrections.records.commit("2026-10-12", "改\n\n更正原因: 抄错\n")

    (listed,) = correction_facts(corrections.book(), is_complete=True)

    assert (Decimal(listed.money), listed.quarter) == (72, "2026年第四季度")
    assert "72.00" in listed.amount
    assert listed.page == "https://cunwu.example/liuhe/finance/2026-09/#n002"


def test_a_change_without_a_reason_and_one_made_twice_are_flagged(corrections: Corrections):
    corrections.put(*RIGHT)
    corrections.records.commit("2026-10-12", "改\n\n更正原因: 抄错\n")
    corrections.put(*ROWS)
    corrections.records.commit("2026-10-13")

    assert flags(corrections) == {"repeated", "unexplained"}


def test_every_flag_has_a_rule_that_asks_and_does_not_accuse():
    for title, rule in flag_rules().values():
        assert rule.endswith(("？", "请补充说明。"))
        assert not {"违法", "违规", "造假"} & {
            word for word in ("违法", "违规", "造假") if word in title + rule
        }


def plan(office: tuple[int, ...], road: tuple[int, ...]) -> str:
    """Return a plan of two rows and their total. A row is (first plan, adjustment, current plan, done)."""
    total = tuple(map(sum, zip(office, road, strict=True)))
    lines = ["行次,主体,类别,项目,年初计划,调整,现计划,已完成\n"]
    for number, (label, figures) in enumerate(
        {"办公费": office, "修路": road, "合计": total}.items(), start=1
    ):
        lines.append(f"{number},村集体,支出,{label},{','.join(map(str, figures))}\n")
    return "".join(lines)


@pytest.mark.parametrize(
    ("road", "headline"),
    [
        ((9000, 0, 9000, 5000), "办公费：现计划 1,000元 → 1,200元"),
        ((9000, 3000, 12000, 5000), "修路：现计划 9,000元 → 12,000元"),
    ],
)
def test_a_plan_s_correction_leads_with_its_most_changed_figure(corrections: Corrections, road, headline):
    corrections.county.put("finance_plan/2026.csv", plan((1000, 0, 1000, 0), (9000, 0, 9000, 800)))
    corrections.county.register(LINE, LINE.replace("财务收支,2026-09", "finance_plan,2026"))
    corrections.records.commit("2026-10-02", "计划")
    corrections.county.put("finance_plan/2026.csv", plan((1000, 200, 1200, 600), road))
    corrections.records.commit("2026-10-12", "更正")

    content = corrections.content("corrections/")

    assert re.findall("<h3[^>]*>(.*?)</h3>", content) == [headline]
    assert ("办公费 调整", "0元", "200元") in compared_lines(content)

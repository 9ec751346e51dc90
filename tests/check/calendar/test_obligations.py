"""The calendar: how each duty stands on a day, and until when it stands so."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

import pytest

from generator.check.calendar.obligations import Obligation, first_owed_day
from generator.check.check_village import check_village
from generator.core.config.county_config import load_config
from generator.core.values.resource import Package, Resource
from generator.core.values.table import Table
from generator.render.parts.status_badges import note_of
from tests.support.counties import changed, county_at, sample_packages, verdict_on, written

REGISTER = "content/dong/xi/publications.csv"
LEDGER = "财务收支,2026-01,1,公开,报账员,村务监督委员会,2026-02-09,2026-02-10,2026-02-25,村委会公开栏,"
ONE_DAY = timedelta(days=1)
# A province that sets no shortest display.
NO_DAYS_OF_ITS_OWN = ("site_config/county.yaml", ("profile: chongqing", "profile: zhejiang"))


def duty_of(root: Path, item: str, period: str, *, on: str, slug: str = "xi") -> Obligation | None:
    """Return the duty for an item and period as it stands on a day."""
    for obligation in verdict_on(root, date.fromisoformat(on)).checked_villages[slug].obligations:
        if (obligation.item.name, obligation.period.text) == (item, period):
            return obligation
    return None


@pytest.mark.parametrize(
    ("register", "on", "state", "late"),
    [
        ("2026-02-10,2026-02-25", "2026-03-10", "on-time", 0),
        ("2026-02-15,2026-03-05", "2026-03-10", "on-time", 0),
        ("2026-02-16,2026-03-05", "2026-03-10", "late", 1),
        ("2026-02-10,", "2026-03-10", "on-time", 0),
        ("2026-03-11,2026-03-30", "2026-03-10", "unposted", 0),
        ("2026-03-11,2026-03-30", "2026-03-11", "late", 24),
        (",", "2026-03-10", "unposted", 0),
    ],
)
def test_a_published_period_stands_by_its_posting(
    tmp_path: Path, register: str, on: str, state: str, late: int
):
    root = changed(county_at(tmp_path), REGISTER, ("2026-02-10,2026-02-25", register))

    obligation = duty_of(root, "finance", "2026-01", on=on)

    assert obligation is not None
    assert (obligation.state, obligation.days_late) == (state, late)


@pytest.mark.parametrize(
    ("on", "state", "late"),
    [
        ("2026-03-31", None, 0),
        ("2026-04-01", "due", 0),
        ("2026-04-15", "due", 0),
        ("2026-04-16", "overdue", 1),
    ],
)
def test_a_missing_period_is_due_and_then_overdue(tmp_path: Path, on: str, state: str | None, late: int):
    obligation = duty_of(county_at(tmp_path), "finance", "2026-03", on=on)

    assert (obligation.state, obligation.days_late) == (state, late) if obligation else state is None


def test_a_period_declared_without_anything_is_answered(tmp_path: Path):
    root = county_at(tmp_path)
    nil = "财务收支,2026-03,1,本期无,报账员,村务监督委员会,2026-04-02,2026-04-03,2026-04-18,村委会公开栏,\n"
    written(root, REGISTER, (root / REGISTER).read_text(encoding="utf-8") + nil)

    obligation = duty_of(root, "finance", "2026-03", on="2026-05-01")

    assert obligation is not None
    assert (obligation.state, obligation.is_open, obligation.publication and obligation.publication.kind) == (
        "nil",
        False,
        "本期无",
    )


def community(root: Path) -> Path:
    return changed(root, "content/dong/xi/village.yaml", ("kind: village", "kind: community"))


def test_a_community_is_never_late_nor_overdue_where_the_province_rules_for_villages(tmp_path: Path):
    root = community(county_at(tmp_path))
    changed(root, REGISTER, ("2026-02-10,2026-02-25", "2026-03-01,2026-03-25"))

    for day in ("2026-03-10", "2026-06-01", "2027-01-01"):
        verdict = verdict_on(root, date.fromisoformat(day))
        assert not {obligation.state for obligation in verdict.checked_villages["xi"].obligations} & {
            "late",
            "overdue",
        }
        assert not [f for f in verdict.findings if f.code in ("period-overdue", "publication-late")]
    obligation = duty_of(root, "finance", "2026-04", on="2026-06-01")
    assert obligation is not None
    assert (obligation.state, obligation.basis, obligation.is_open) == ("suggested", "", True)


def test_a_rule_that_was_not_yet_in_force_makes_nobody_late(tmp_path: Path):
    root = changed(
        county_at(tmp_path), "schemas/law/CQ13.yaml", ('valid_from: "2013-11-01"', 'valid_from: "2026-02-01"')
    )
    changed(root, REGISTER, ("2026-02-10,2026-02-25", "2026-03-01,2026-03-25"))

    first, second = (duty_of(root, "finance", period, on="2026-03-10") for period in ("2026-01", "2026-02"))

    assert first is not None
    assert second is not None
    assert (first.state, second.state) == ("posted", "on-time")


@pytest.mark.parametrize(
    ("valid_to", "last"),
    [
        ("2026-03-30", "2026-02"),
        ("2026-03-31", "2026-03"),
        ("2026-04-15", "2026-03"),
        ("2026-04-30", "2026-04"),
    ],
)
def test_a_closed_village_owes_what_ended_in_its_lifetime_and_no_more(
    tmp_path: Path, valid_to: str, last: str
):
    root = changed(
        county_at(tmp_path), "content/dong/xi/village.yaml", ("kind:", f'valid_to: "{valid_to}"\nkind:')
    )

    obligations = verdict_on(root, date(2027, 1, 1)).checked_villages["xi"].obligations

    assert (
        max(obligation.period.text for obligation in obligations if obligation.item.name == "finance") == last
    )


def test_a_new_village_owes_from_its_first_full_period(tmp_path: Path):
    village = 'slug: he\nname: 河村\ncode: "999901202000"\nkind: village\nvalid_from: "2026-01-02"\n'
    root = written(county_at(tmp_path), "content/dong/he/village.yaml", village)

    obligations = verdict_on(root, date(2026, 4, 10)).checked_villages["he"].obligations

    assert sorted((obligation.item.name, obligation.period.text) for obligation in obligations) == [
        ("finance", "2026-02"),
        ("finance", "2026-03"),
    ]


@pytest.mark.parametrize(
    ("file", "owed"),
    [
        ("", ["2026-04"]),
        ("finance/2026-02.csv", ["2026-03", "2026-04"]),
        ("election/2026-01-10.yaml", ["2026-04"]),
    ],
)
def test_a_new_village_owes_records_only_from_its_start(tmp_path: Path, file: str, owed: list[str]):
    village = 'slug: he\nname: 河村\ncode: "999901202000"\nkind: village\nadded_on: "2026-04-20"\n'
    root = written(county_at(tmp_path), "content/dong/he/village.yaml", village)
    if file:
        written(root, f"content/dong/he/{file}", "日期,摘要,收入,支出\n2026-02-01,期初余额,100,\n")

    obligations = verdict_on(root, date(2026, 5, 20)).checked_villages["he"].obligations

    missing = [obligation.period.text for obligation in obligations if obligation.resource is None]
    assert sorted(missing) == owed


def test_a_village_that_was_added_later_owes_a_statement_of_its_earlier_ledgers(tmp_path: Path):
    village = 'slug: he\nname: 河村\ncode: "999901202000"\nkind: village\nadded_on: "2026-04-20"\n'
    root = written(county_at(tmp_path), "content/dong/he/village.yaml", village)
    written(root, "content/dong/he/finance/2026-01.csv", "日期,摘要,收入,支出\n2026-01-01,期初余额,100,\n")
    checked = verdict_on(root, date(2026, 5, 20)).checked_villages["he"]

    assert first_owed_day(checked.package, load_config(root), "finance_summary") == date(2026, 1, 1)


@pytest.mark.parametrize(
    ("posted", "on", "days", "is_short", "is_running"),
    [
        ("2026-02-10,2026-02-24", "2026-02-24", 15, False, True),
        ("2026-02-10,2026-02-24", "2026-02-25", 15, False, False),
        ("2026-02-10,2026-02-23", "2026-03-10", 14, True, False),
        ("2026-02-10,2026-02-10", "2026-02-10", 1, True, True),
    ],
)
def test_a_display_runs_both_ends_included(
    tmp_path: Path, posted: str, on: str, days: int, is_short: bool, is_running: bool
):
    root = changed(county_at(tmp_path), REGISTER, ("2026-02-10,2026-02-25", posted))

    obligation = duty_of(root, "finance", "2026-01", on=on)

    assert obligation is not None
    assert obligation.display is not None
    display = obligation.display
    assert (display.days, display.least, display.is_short, display.is_running) == (
        days,
        15,
        is_short,
        is_running,
    )
    assert display.basis == "《村民委员会组织法》第三十五条"


@pytest.mark.parametrize(
    ("posted", "least", "is_short"),
    [
        # 28 September and 11 October 2025 were worked at weekends; 1 to 8 October were off.
        ("2025-09-28,2025-10-13", 16, False),
        ("2025-09-28,2025-10-12", 16, True),
        ("2025-11-03,2025-11-11", 9, False),
        # Since 2026 the fifteen days of the statute are the longer ones, save over a long holiday.
        ("2026-03-02,2026-03-15", 15, True),
        ("2026-02-12,2026-02-27", 16, False),
        # No table of holidays: only the statute is asked.
        ("2031-03-03,2031-03-17", 15, False),
    ],
)
def test_a_list_of_relief_is_displayed_for_seven_working_days(
    tmp_path: Path, posted: str, least: int, is_short: bool
):
    root = changed(county_at(tmp_path), *NO_DAYS_OF_ITS_OWN)
    header = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月"
    rows = f"{header}\n001,一组,田某甲,低保,1,3,月,400.00,1200.00,\n"
    day = posted[:10]
    written(root, f"content_private/dong/xi/welfare_list/{day}.csv", rows)
    line = f"低保特困救助公示,{day},1,公开,民政专干,监委会,{day},{posted},公开栏,\n"
    path = root / REGISTER
    path.write_text(path.read_text(encoding="utf-8") + line, encoding="utf-8")

    obligation = duty_of(root, "welfare_list", day, on="2031-05-01")

    assert obligation is not None
    assert obligation.display is not None
    assert (obligation.display.least, obligation.display.is_short) == (least, is_short)


def test_before_2026_no_national_law_set_a_shortest_display(tmp_path: Path):
    root = changed(county_at(tmp_path), REGISTER, ("2026-01-10,2026-01-25", "2025-12-28,2025-12-29"))
    changed(root, *NO_DAYS_OF_ITS_OWN)

    obligation = duty_of(root, "finance_summary", "2025Q4", on="2026-03-10")

    assert obligation is not None
    assert obligation.display is not None
    assert (obligation.display.least, obligation.display.is_short) == (0, False)


def test_the_latest_posting_counts_and_its_line_is_named(tmp_path: Path):
    root = county_at(tmp_path)
    later = LEDGER.replace(",1,公开", ",2,更正").replace("2026-02-10,2026-02-25", "2026-02-28,2026-03-02")
    written(root, REGISTER, (root / REGISTER).read_text(encoding="utf-8") + later + "\n")

    assert verdict_on(root).lines == [f"{REGISTER}:9:张贴止:display-short"]
    obligation = duty_of(root, "finance", "2026-01", on="2026-02-27")
    assert obligation is not None
    assert obligation.display is not None
    assert (obligation.display.end, len(obligation.corrections)) == (date(2026, 2, 25), 1)


def test_duties_come_newest_first():
    config, packages = sample_packages()

    for package in packages:
        ends = [
            obligation.period.end
            for obligation in check_village(package, config, date(2026, 10, 20)).obligations
        ]
        assert ends == sorted(ends, reverse=True)


def test_the_sample_shows_only_the_warnings_that_were_planned():
    config, packages = sample_packages()
    codes = [
        (package.village.slug, finding.code)
        for package in packages
        for finding in check_village(package, config, date(2026, 10, 20)).findings
    ]

    assert sorted(codes) == [
        ("hexin", "publication-missing"),
        ("hexin", "row-overdue"),
        ("qingshi", "publication-late"),
        ("qingshi", "publication-missing"),
        ("qingshi", "row-overdue"),
        ("qingshi", "row-overdue"),
        ("shiqiao", "period-overdue"),
        ("shiqiao", "publication-late"),
        ("shiqiao", "publication-late"),
        ("shiqiao", "required-when"),
        ("zhuyuan", "display-short"),
        ("zhuyuan", "period-overdue"),
        ("zhuyuan", "period-overdue"),
        ("zhuyuan", "publication-late"),
    ]


def without_rows(package: Package) -> Package:
    """Return the package as the calendar sees it: no rows, so no laws to be put to."""

    def bare(resource: Resource) -> Resource:
        item = replace(resource.item, written_checks={})
        return replace(resource, item=item, table=Table.empty(item.schema), parts={})

    return replace(package, resources=tuple(map(bare, package.resources)))


@pytest.mark.slow
def test_until_the_next_change_every_day_is_judged_alike():
    config, packages = sample_packages()
    days = [date(2026, 6, 1) + ONE_DAY * number for number in range(90)]
    [package] = [package for package in packages if package.village.slug == "zhuyuan"]
    village = replace(package.village, valid_to=date(2026, 7, 10))
    bare = replace(without_rows(package), village=village)
    checked_villages = [check_village(bare, config, day) for day in days]
    signs = [
        (
            [
                (d.item.name, d.period, d.state, d.display and d.display.is_running)
                for d in checked_village.obligations
            ],
            [(f.code, f.place) for f in checked_village.findings],
        )
        for checked_village in checked_villages
    ]
    change: date | None = None
    for number in range(len(days) - 2, -1, -1):
        if signs[number] != signs[number + 1]:
            change = days[number + 1]
        announced = checked_villages[number].next_change
        if change is not None:
            assert announced is not None, days[number]
            assert days[number] < announced <= change, days[number]
    assert change is not None


@pytest.mark.parametrize(
    ("register", "state", "note"),
    [("", "overdue", "应在2026年2月15日前公开"), (f"{LEDGER}\n", "held", "更正前不在网上公布")],
)
def test_a_held_back_table_never_counts_as_published(tmp_path: Path, register: str, state: str, note: str):
    root = changed(county_at(tmp_path), REGISTER, (f"{LEDGER}\n", register))
    changed(root, "content/dong/xi/finance/2026-01.csv", ("2026-01-01", "2026-13-01"))

    obligation = duty_of(root, "finance", "2026-01", on="2026-03-10")

    assert obligation is not None
    assert (obligation.state, note_of(obligation)) == (state, note)

"""What the statutes ask of communities, of welfare lists and of the calendar, and older copies of them."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.check.calendar.obligations import coming_of, least_display
from generator.core.config.county_config import load_config
from generator.core.values.period import Period
from generator.render.data.lookups.guides_in_force import guides_in_force
from generator.render.portal.dictionary_pages import check_descriptions
from tests.support.counties import changed, sample_config, sample_packages, verdict_on, with_copied_schemas

ELECTION = "content/dong/xi/election/2026-02-08.yaml"
COMMUNITY = ("content/dong/xi/village.yaml", ("kind: village", "kind: community"))
LATE = ("类型: 换届", '类型: 换届\n结果公布日: "2026-02-20"')


def codes_of(root: Path) -> set[str]:
    return {finding.code for finding in verdict_on(root).findings if finding.place.file == ELECTION}


@pytest.mark.parametrize(
    ("edit", "code"),
    [(("结果: 当选", "结果: 当选, 近亲属: 与其他成员是近亲属"), "forbidden"), (LATE, "result-late")],
)
def test_a_community_elects_no_relatives_and_tells_the_result_at_once(
    county: Path, edit: tuple[str, str], code: str
):
    changed(changed(county, *COMMUNITY), ELECTION, edit)

    assert codes_of(county) == {code}


def test_an_older_copy_of_the_acts_may_lack_an_article_that_a_check_knows(county: Path):
    changed(changed(county, *COMMUNITY), ELECTION, LATE)
    changed(with_copied_schemas(county), "schemas/law/RC25.yaml", ('  "19-result"', '  # "19-result"'))
    config = load_config(county)

    assert codes_of(county) == set()
    assert list(check_descriptions(config.catalogue.versions["election"][-1], config.law))


@pytest.mark.parametrize(
    ("anchor", "day", "keys"),
    [
        ("petitions-appeal", date(2026, 1, 1), ["RC25-35"]),
        ("welfare_list-published", date(2026, 6, 30), []),
        ("welfare_list-published", date(2026, 7, 1), ["SAL26-45", "SAL26-11"]),
    ],
)
def test_residents_are_told_the_articles_of_the_day(anchor: str, day: date, keys: list[str]):
    guides = guides_in_force(sample_config(), "community", day)

    assert [article.key for guide in guides if guide.anchor == anchor for article in guide.articles] == keys


@pytest.mark.parametrize(
    ("profile", "start", "days"),
    [
        ("chongqing", date(2013, 10, 31), 0),
        ("chongqing", date(2025, 12, 31), 10),
        ("shandong", date(2025, 12, 31), 5),
        ("zhejiang", date(2025, 12, 31), 0),
        ("chongqing", date(2026, 1, 1), 15),
    ],
)
def test_before_2026_only_a_province_sets_the_days_of_display(
    county: Path, profile: str, start: date, days: int
):
    config = load_config(changed(county, "site_config/county.yaml", ("chongqing", profile)))

    assert least_display(config.catalogue.versions["finance"][-1], "village", config, start)[0] == days


@pytest.mark.parametrize("name", ["consultation", "projects", "key_help"])
@pytest.mark.parametrize(
    ("kind", "periods"), [("village", ["2027Q2", "2027Q3", "2027"]), ("community", ["2027"])]
)
def test_a_village_is_advised_to_bring_a_yearly_table_up_to_date_each_quarter(
    name: str, kind: str, periods: list[str]
):
    village = next(package.village for package in sample_packages()[1] if package.village.kind == kind)

    coming = [
        obligation
        for obligation in coming_of(village, sample_config(), date(2027, 5, 1))
        if obligation.item.name == name
    ]

    assert [obligation.period for obligation in coming] == [Period.parse(text) for text in periods]
    assert not any(obligation.due.is_binding for obligation in coming)

"""Adapters that no verb uses, called as programs of the released versions call them."""

from __future__ import annotations

import json
import pickle
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.checks.small import read
from tests.support.sample import AS_OF, lean_sample

LEDGER = "content/qingxi/qingshi/finance/2026-09.csv"


@pytest.fixture
def promises(tmp_path: Path):
    from generator.promises.promises import load_promises

    return load_promises(lean_sample(tmp_path, "finance"))


def test_a_built_site_s_errors_are_saved_and_read_as_dicts(tmp_path: Path):
    from generator.builder.built_sites import BuiltSite, BuiltSites
    from generator.system.cache_database import open_database

    error = {"file": "a.csv", "line": 3, "column": None, "code": "c", "severity": "error"}
    error |= {"message": "不对", "hint": ""}
    with open_database(tmp_path / "cache.sqlite") as cache:
        BuiltSites(cache).save({"a": BuiltSite(fingerprint="f", errors=[error])})

        assert json.loads(json.dumps(BuiltSites(cache).get("a").errors)) == [error]


def test_a_timeline_maps_each_logged_path_to_its_first_day(promises, tmp_path: Path):
    from generator.engine.corrections import with_log
    from generator.history.timeline import Timeline
    from generator.model.disclosure_log import NAME, first_days, next_entry
    from generator.pipeline.past import Past
    from generator.publish.logbook import Logbook

    moment = datetime(2026, 10, 20, 4, tzinfo=UTC)
    entry = next_entry(b"", {LEDGER: "a" * 64}, moment=moment, as_of=AS_OF, engine="1", site="0" * 64)
    (promises.root / NAME).write_bytes(Logbook().with_line(entry).log)
    days = {LEDGER: date(2026, 10, 20)}

    county = with_log(Timeline("", False, {}), promises)
    parts = county.parted(["qingxi/qingshi", "qingxi/zhuyuan"], "content")
    _versions, past = Past(promises, tmp_path / "memory").read(["qingxi/qingshi"])["qingxi/qingshi"]

    assert first_days([entry]) == county.logged == dict(past.logged) == days
    assert [part.logged.get(LEDGER) for part in parts.values()] == [days[LEDGER], None]
    assert pickle.loads(pickle.dumps(past)).logged[LEDGER] == days[LEDGER]
    assert Timeline("", False, {}, days).mark


def test_a_village_is_summed_up_and_a_period_viewed(promises):
    from generator.checks.judgement import judge
    from generator.history.repository import NO_VERSIONS
    from generator.intake.package import Intake
    from generator.intake.walk import walk_county
    from generator.pages.book import open_book
    from generator.pages.period_page import period_view
    from generator.pipeline.workshop import summary_of
    from generator.publish.sealed import verify_lists
    from generator.reports.village_summaries import village_facts

    county = walk_county(promises)
    village = next(village for village in county.villages if village.slug == "qingshi")
    judgement = judge(Intake(promises).read_package(village), promises, AS_OF)
    book, resource = open_book(judgement, promises, NO_VERSIONS), judgement.package.resources[0]

    view = period_view(book, resource, digest="a" * 64, download="finance.csv")

    assert (summary_of(judgement)["name"], village_facts(village)["township"]) == ("青石村", "qingxi")
    assert resource.period.title in view.title + view.subtitle
    assert not any(verify_lists(Intake(promises), county))


def test_the_sums_of_a_sheet_name_the_total_that_differs():
    from generator.sheets.totals import Mismatch, Sums, amounts_of

    sums = Sums({"金额": read("金额:number", "1").schema.field_named("金额")})
    for amount in ("30", "12.5"):
        sums.add(amounts_of({"金额": amount, "备注": ""}, ["金额", "备注"]), ())

    assert sums.compare("小计", {"金额": Decimal("42.5")}) == ([], True)
    assert sums.compare("合计", {"金额": Decimal(40)})[0] == [Mismatch("金额", 40, Decimal("42.5"), False)]


def test_a_summary_gives_its_category_or_the_one_without_keywords():
    from generator.importer.fill_gaps import category_for

    suggested = {"办公费": ["打印纸"], "其他支出": []}

    assert category_for("购打印纸", suggested) == ("办公费", True)
    assert category_for("送水", suggested) == ("其他支出", False)


def test_a_report_is_put_together_from_elements():
    from generator.reports.report_html import begin_page, page_text, say

    page, body = begin_page("检查", ["两处"], "p {}")
    say(body, "<甲>\0", "h2")

    assert "<h1>检查</h1>\n<p>两处</p>\n<h2>&lt;甲&gt;\ufffd</h2>" in page_text(page)


def test_a_kept_file_gives_back_its_lines(tmp_path: Path):
    from generator.intake.kept_file import by_key, keep_parts, key_lines, recall_lines

    keep_parts(tmp_path / "kept", key_lines({b"a": b"1\n", b"b": b"2\n"}))

    assert by_key(recall_lines(tmp_path / "kept")) == {b"a": b"1\n", b"b": b"2\n"}
    assert not list(recall_lines(tmp_path / "absent"))

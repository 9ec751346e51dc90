"""How a question about a title is answered, and what it does to a record that is already published."""

from __future__ import annotations

import hashlib
from datetime import UTC, date, datetime

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.publish.expire_lists import commit_to_lists
from generator.read.folders.find_files import walk_county
from generator.read.tables.row_doubts import NOTE
from generator.subjects.subsidies.batch import list_amount
from tests.support.pages.drawing import SmallCounty

FOLDER = "content/yunxi/liuhe"
LEDGER = "date,description,income,expense\n2026-10-01,Opening balance,5000,\n2026-10-08,Rent,800,\n"


def record_of(county):
    (record,) = county.book(date(2027, 1, 15)).checked_village.package.resources
    return record


def codes(findings):
    return [finding.code for finding in findings]


def publish(county, path, text):
    county.put(path, text)
    changes = {f"{FOLDER}/{path}": hashlib.sha256(text.encode()).hexdigest()}
    shown = {FOLDER: {".": "reader=4", path: "rules=a"}}
    moment = datetime(2026, 12, 5, tzinfo=UTC)
    entry = LogEntry(
        1, START, LogKind.PUBLICATION, moment, moment.date(), "0.7.0", START, changes, shown=shown
    )
    county.write(NAME, entry.line() + b"\n")


@pytest.mark.parametrize(
    ("accepted", "errors"),
    [("Temple fair accounts September 2026", []), ("Temple accounts", ["sheet-other-body"])],
)
def test_an_answer_in_words_csv_serves_its_wording_in_any_period(tmp_path, accepted, errors):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-10.csv", "Temple fair accounts October 2026\n" + LEDGER)
    county.put("words.csv", f"item,column,word,standard\nfinance,title,{accepted},accept\n")

    package = county.book(date(2027, 1, 15)).checked_village.package

    assert codes(package.resources[0].errors) == errors
    assert "words-unread" not in codes(package.findings)


def test_the_answer_for_a_list_of_people_is_private(tmp_path):
    county = SmallCounty(tmp_path)
    county.put_private("subsidy/2026Q4--farmland.csv", "Applications\nname,amount\nZhang Jia,500\n")
    asked = codes(record_of(county).errors)

    county.put_private("answers.yaml", "subsidy: {title: {Applications: accept}}\n")

    assert asked == ["sheet-other-list"]
    assert not record_of(county).errors


@pytest.mark.parametrize(
    ("path", "text", "is_uncounted"),
    [
        ("finance/2026-10.csv", "Proposed budget\n" + LEDGER, True),
        ("finance/2026-10.csv", "Cash book (draft)\n" + LEDGER, False),
    ],
    ids=["plan", "draft"],
)
def test_a_published_record_stays_online_with_a_doubt(tmp_path, path, text, is_uncounted):
    county = SmallCounty(tmp_path)
    publish(county, path, text)

    record = record_of(county)

    assert not record.is_withheld
    assert NOTE in codes(record.findings)
    assert record.is_uncounted is is_uncounted


def test_a_published_ledger_in_dollars_leaves_the_totals_and_is_shown_in_dollars(tmp_path):
    county = SmallCounty(tmp_path)
    publish(county, "finance/2026-10.csv", "All amounts in US dollars\n" + LEDGER)

    record = record_of(county)

    assert (record.is_uncounted, record.is_withheld) == (True, False)
    assert county.book(date(2027, 1, 15)).page_table(record).schema.currency == "USD"


@pytest.mark.parametrize(
    ("note", "rent", "doubts"),
    [("All amounts are in units of 10000 yuan", 800, 1), ("Amounts in thousands", 800_000, 0)],
)
def test_a_published_ledger_keeps_the_unit_in_which_it_was_first_read(tmp_path, note, rent, doubts):
    county = SmallCounty(tmp_path)
    publish(county, "finance/2026-10.csv", f"{LEDGER}{note}\n")

    record = record_of(county)

    assert (codes(record.errors), record.table.amounts("收入")[-1]) == ([], rent)
    assert codes(record.findings).count("shown-doubt") == doubts


PAYEES = "name,amount\nZhang Jia,500\nLi Yi,1277\n"
LIST = "subsidy/2026Q4--farmland.csv"


def pages_with(county, text):
    """Return the addresses of the village's pages that have ``text``."""
    return [page.url for page in county.site(date(2027, 1, 15)).pages if text in page.content]


def seal(county):
    config = load_config(county.root)
    return list(commit_to_lists(config, walk_county(config), lambda: "5a" * 32))


def seal_with_title(county, title):
    """Store a list as a version that read no titles sealed it."""
    county.put_private(LIST, PAYEES)
    seal(county)
    county.put_private(LIST, f"{title}\n{PAYEES}")


def test_a_published_plan_of_subsidies_keeps_its_page_and_leaves_the_totals(tmp_path):
    county = SmallCounty(tmp_path)
    publish(county, "subsidy_totals/2026Q4.csv", "Proposed budget\nsubsidy,households,amount\nSeeds,2,1777\n")

    assert pages_with(county, "1,777") == ["liuhe/subsidy_totals/2026Q4/"]


@pytest.mark.parametrize(
    ("title", "is_counted"),
    [("All amounts in US dollars", False), ("Payments", True)],
)
def test_a_published_list_is_counted_only_if_it_was_paid_in_yuan(tmp_path, title, is_counted):
    county = SmallCounty(tmp_path)
    seal_with_title(county, title)

    assert not record_of(county).is_held_back
    assert bool(set(pages_with(county, "1,777")) - {"liuhe/subsidy/2026Q4--farmland/"}) is is_counted


def test_a_list_of_planned_payments_stays_out_of_the_totals_after_it_has_expired(tmp_path):
    county = SmallCounty(tmp_path)
    seal_with_title(county, "Proposed payments")

    seal(county)
    (tmp_path / "content_private/yunxi/liuhe" / LIST).unlink()

    assert list_amount(record_of(county)) is None

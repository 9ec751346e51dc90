"""A book that version 0.6 knew by its group's number alone is continued, and never counted twice."""

from __future__ import annotations

import hashlib
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from generator.check.arithmetic.balances import flows_of
from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.core.values.resource import Resource
from tests.support.pages.drawing import SmallCounty

TODAY = date(2027, 1, 15)
FOLDER = "content/yunxi/liuhe"


def opened(month: int, **balances: int) -> str:
    rows = (f"{month}-1,{group},上月结转,,,{amount}\n" for group, amount in balances.items())
    return "日期,主体,摘要,收入,支出,余额\n" + "".join(rows)


def unnamed(balance: int) -> str:
    return f"日期,摘要,收入,支出,余额\n10-1,上月结转,,,{balance}\n"


def ledgers_of(county: SmallCounty, files: dict[str, str]) -> list[Resource]:
    for name, text in files.items():
        county.put(f"finance/{name}.csv", text)
    return list(county.book(TODAY).checked_village.package.of_item("finance"))


def owners(ledgers: list[Resource]) -> dict[str, int]:
    return {flow.series[0]: int(flow.closing or 0) for ledger in ledgers for flow in flows_of(ledger)}


def test_two_files_whose_groups_share_a_number_are_two_books(tmp_path: Path):
    files = {
        "2026年10月东一组": unnamed(700),
        "2026年10月西一组": unnamed(40),
        "2026年10月南一组": unnamed(5),
    }

    assert owners(ledgers_of(SmallCounty(tmp_path), files)) == {"东一组": 700, "西一组": 40, "南一组": 5}


@pytest.mark.parametrize(
    ("november", "errors"),
    [
        (opened(11, 东三组=900), []),
        (opened(11, 东三组=600, 西三组=300), []),
        (opened(11, 东三组=900, 西三组=55), []),
        (opened(11, 三组=900, 西三组=55), []),
        (opened(11, 东四组=55), []),
        (opened(11, 西三组=55), ["book-doubt"]),
        ("日期,主体,摘要,收入,支出\n11-3,东三组,买纸,,20\n", ["opening-missing"]),
    ],
    ids=["same balance", "divided", "one is new", "both", "other number", "other balance", "no balance"],
)
def test_only_the_balance_proves_that_a_whole_name_continues_a_short_one(
    tmp_path: Path, november: str, errors: list[str]
):
    ledgers = ledgers_of(SmallCounty(tmp_path), {"2026-10": opened(10, 三组=900), "2026-11": november})

    assert [error.code for error in ledgers[-1].errors] == errors


def test_a_proved_continuation_gets_no_warning_about_its_balance(tmp_path: Path):
    files = {"2026-10": opened(10, 三组=900), "2026-11": opened(11, 东三组=900)}

    ledgers = ledgers_of(SmallCounty(tmp_path), files)

    assert [finding.code for finding in ledgers[-1].findings if finding.code.startswith("balance")] == []


def test_a_group_that_starts_after_the_continuation_is_not_asked_about(tmp_path: Path):
    files = {"2026-10": opened(10, 三组=900), "2026-11": opened(11, 东三组=900)}
    files["2026-12"] = opened(12, 东三组=900, 西三组=55)

    assert not ledgers_of(SmallCounty(tmp_path), files)[-1].errors


def test_a_published_file_keeps_its_address_and_its_short_name(tmp_path: Path):
    county = SmallCounty(tmp_path)
    published = {"finance/2026-10.csv": unnamed(8000), "finance/2026-10--book-group-3.csv": unnamed(700)}
    changes = {
        f"{FOLDER}/{name}": hashlib.sha256(text.encode()).hexdigest() for name, text in published.items()
    }
    shown = {FOLDER: {".": "reader=3", **dict.fromkeys(published, "rules=a")}}
    moment = datetime(2026, 11, 5, tzinfo=UTC)
    entry = LogEntry(
        1, START, LogKind.PUBLICATION, moment, moment.date(), "0.6.0", START, changes, shown=shown
    )
    county.write(NAME, entry.line() + b"\n")
    files = {"2026-10": unnamed(8000), "2026年10月东三组": unnamed(700), "2026年10月西三组": unnamed(40)}

    ledgers = ledgers_of(county, files)

    assert owners([ledger for ledger in ledgers if ledger.slug == "book-group-3"]) == {"三组": 700}
    assert owners(ledgers) == {"集体": 8000, "三组": 700, "西三组": 40}

"""Programs of the released versions still hand in, and get back, findings and summaries as dicts."""

from __future__ import annotations

from datetime import UTC, date, datetime
from importlib import import_module

import pytest

FINDING = {
    "file": "a.csv",
    "line": 3,
    "column": "结余",
    "code": "balance-broken",
    "severity": "error",
    "message": "结余不对",
    "hint": "请核对",
}


def released(place: str):
    module, _colon, name = place.partition(":")
    return getattr(import_module(f"generator.{module}"), name)


def test_the_printers_take_a_finding_as_a_dict():
    assert (
        released("reports.finding_text:finding_line")(FINDING)
        == "第 3 行「结余」 错误：结余不对。请核对 [balance-broken]"
    )
    assert (
        released("pipeline.report_page:where_of")(FINDING | {"sheet": "三月", "cell": "C4"})
        == "三月 C4「结余」"
    )
    assert "结余不对" in released("reports.report_formats:REPORTS")["html"]([FINDING], "检查", "")
    assert released("commands.check:annotation")(finding=FINDING).startswith("::error file=a.csv,line=3")


def test_the_store_takes_and_returns_dicts():
    store = released("pipeline.found:Found")()
    store.add([FINDING])

    assert (list(store), store.errors, list(store.by_file())) == ([FINDING], 1, [("a.csv", [FINDING])])


def test_the_portal_takes_summaries_as_dicts():
    village = {"slug": "a", "name": "甲村", "kind": "village", "township": "dong", "closed": False}
    office = village | {"kind": "township"}

    assert released("pages.paging:villages_of")([office, village]) == [village]
    assert released("pages.portal.portal_site:village_lines")([village])["dong"][0].title == "甲村"


def test_a_packed_summary_is_a_mapping():
    module = import_module("generator.reports.village_summaries")
    text = '{"slug":"a","name":"甲村","kind":"village","township":"","closed":false,"households":3,"held":2}'
    summary = module.VillageSummary(module.pack_text(text), module.SummaryCache())

    assert (summary["name"], summary["held"], summary.get("news")) == ("甲村", 2, None)


def test_next_entry_refuses_a_broken_log():
    with pytest.raises(ValueError, match="log-line"):
        released("model.publication_log:next_entry")(
            b"x\n",
            {},
            moment=datetime(2026, 1, 1, tzinfo=UTC),
            as_of=date(2026, 1, 1),
            engine="1",
            site="0" * 64,
        )

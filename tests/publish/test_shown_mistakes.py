"""A table that was published before its mistake could be found stays online, with a note."""

from __future__ import annotations

import json

import pytest

from generator.check import check_village, ledger_mistakes
from generator.read.tables import csv_file
from tests.support.cli import cunwu
from tests.support.publish.shown_county import VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出,备注\n"
# Each ledger, with the amount that its page was published with.
MISTAKEN = {
    "2026-01": (HEAD + "2026-01-01,上月结转,49000,,\n2026-01-08,收租金,6500,,\n", "6,500"),
    "2026-03": (HEAD + "2026-03-01,上月结转,7000,,\n2026-03-08,收承包费,8,000,\n", "7,008"),
    "2026-04": (HEAD + '2026-04-09,买沙子,,760,"\n2026-04-10,买石子,,720,"\n', "6,248"),
    "2026-05": (HEAD + "2025-05-09,付电费,,48,\n2025-05-31,提取公积公益金,,1300,\n", "4,900"),
    "2026-06": (f"单位：万元\n{HEAD}2026-06-04,收冷库租金,21000,,\n", "210,004,900"),
}


def errors(county: ShownCounty) -> list[dict[str, str]]:
    findings = json.loads(cunwu("check", "--format", "json", cwd=county.root).stdout)
    return [finding for finding in findings if finding["severity"] == "error"]


def test_a_published_mistake_is_a_note_and_no_correction_until_the_file_changes(county: ShownCounty):
    for stem, (text, _amount) in MISTAKEN.items():
        county.write(f"{VILLAGE}/finance/{stem}.csv", text)
    # Publish the ledgers as a version without these checks did.
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(ledger_mistakes, "LEDGER_CHECKS", ())
        patch.setattr(check_village, "with_judged_doubts", lambda resource, *_others: resource)
        patch.setattr(csv_file, "with_mistakes", lambda findings, _mistakes: findings)
        county.publish()

    # An upgrade changes the schema, after which a page's changed warnings count as a correction.
    county.edit("schemas/vocabulary/finance.yaml", "结转利润,", "")
    county.publish()

    for stem, (_text, amount) in MISTAKEN.items():
        page = county.served(f"finance/{stem}/index.html")
        assert amount in page, stem
        assert "公开以后才查出" in page, stem
    assert (county.correction_summaries(), errors(county)) == ([], [])
    county.edit(f"{VILLAGE}/finance/2026-06.csv", "21000", "22000")
    assert [error["code"] for error in errors(county)] == ["unit-doubt"]

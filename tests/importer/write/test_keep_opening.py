"""A replaced ledger keeps its opening balance in the place where its file has it."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from tests.support.pages.drawing import SmallCounty

HEADING = "日期,摘要,收入,支出,结余\n"
OPENING = "2026-09-01,上月结转,,,0\n"
RENT = "2026-09-08,收鱼塘租金,8000,,8000\n"


def test_an_opening_row_of_zero_is_kept_if_the_sheet_has_the_balance_in_its_title(tmp_path: Path):
    SmallCounty(tmp_path).put("finance/2026-09.csv", HEADING + OPENING + RENT)
    sheet = "柳河村2026年9月财务收支\n期初余额：0\n" + HEADING + RENT.replace("8000", "8200")
    options = ImportOptions(replaces=True, writes=False)

    report = import_tables([("账.csv", sheet.encode())], load_config(tmp_path), options, date(2026, 10, 9))

    changes = report.placed[0].target.difference
    assert (len(changes.added), len(changes.removed), len(changes.changed)) == (0, 0, 1)

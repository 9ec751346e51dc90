"""A ledger that is corrected in git, and the pages about it."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path

from generator.compare.corrections.published_corrections import read_corrections, with_log
from generator.compare.versions.history_index import read_timeline
from generator.render.data.village_data import VillageData, village_data
from tests.support.git.recording import Records
from tests.support.pages.drawing import SmallCounty, draw, ledger, page_at
from tests.support.sample import AS_OF

ROWS = ("1,上月结转,村集体,银行,上月结转,,,1000.00", "5,办公用品,村集体,银行,办公费,,380.00,620.00")
RIGHT = ("1,上月结转,村集体,银行,上月结转,,,1000.00", "5,办公用品,村集体,银行,办公费,,308.00,692.00")
LINE = "财务收支,2026-09,1,公开,报账员,监委会,2026-10-08,2026-10-09,2026-10-14,公开栏,"


class Corrections:
    """A village's ledger, posted on 9 October 2026, in a repository where it can be corrected."""

    def __init__(self, root: Path) -> None:
        self.county = SmallCounty(root)
        self.records = Records(root)
        self.county.register(LINE)
        self.put(*ROWS)
        self.records.commit("2026-10-01")

    def put(self, *rows: str) -> None:
        """Write the ledger."""
        self.county.put("finance/2026-09.csv", ledger(*rows))

    def book(self, as_of: date = AS_OF) -> VillageData:
        """Return the village with what was corrected."""
        uncorrected = self.county.book(as_of)
        checked_village = uncorrected.checked_village
        config = uncorrected.config
        folder = checked_village.package.village.folder
        history = read_timeline(self.county.root / "content", "content").split_by_folder([folder], "content")
        corrections = read_corrections(checked_village, with_log(history, config)[folder], config)
        return village_data(checked_village, config, uncorrected.versions, corrections=corrections)

    def content(self, url: str = "finance/2026-09/") -> str:
        """Return a page's content."""
        return page_at(draw(self.book()), url).content


def words(content: str) -> str:
    """Return what a reader reads."""
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", content))


def compared_lines(content: str) -> list[tuple[str, ...]]:
    """Return the label, the old value and the new value of each line of the tables with old beside new."""
    lines = re.findall(r'<th scope="row">(.*?)</th> <td>(.*?)</td> <td>(.*?)</td>', content, re.DOTALL)
    return [tuple(words(cell).strip() for cell in line) for line in lines]

"""Which footer applies to a table, and when a scrambled sheet is decoded again."""

from __future__ import annotations

from datetime import date

from generator.importer.workbooks.open_file import unscrambled
from generator.read.formats.cells.grid import Grid, text_cell
from generator.read.grids.heading.footers import Footer


def test_a_foot_speaks_before_another_and_leaves_it_what_it_does_not_say():
    footer = Footer("会计", "", None, date(2026, 4, 1), None, "村口")
    other = Footer("出纳", "监委会主任", date(2026, 4, 2), date(2026, 5, 1), date(2026, 5, 9), "祠堂")

    assert footer.over(other) == Footer(
        "会计", "监委会主任", date(2026, 4, 2), date(2026, 4, 1), date(2026, 5, 9), "村口"
    )


def test_a_sheet_is_put_right_only_where_most_of_it_is_scrambled():
    def sheet(*texts: str) -> tuple[Grid, ...]:
        return (Grid("Sheet1", [[text_cell(text) for text in texts]]),)

    wrong = "水费支出".encode("gb18030").decode("latin-1")
    findings = unscrambled(sheet(wrong, "abc", "12"))

    assert findings is not None
    assert [cell.text for cell in findings[0].rows[0]] == ["水费支出", "abc", "12"]
    assert unscrambled(sheet(wrong, "电费", "abc")) is None
    assert unscrambled(sheet("abc", "12")) is None

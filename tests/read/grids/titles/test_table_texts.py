"""Which texts around a table describe it, and as what."""

from generator.core.values.item import Field, TableSchema
from generator.core.values.record_text import TextRole
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.grids.titles.table_texts import table_texts
from generator.read.tables.committed_grid import committed_tables

SHEET = """\
Cash book
Account holder:,Qingshi Village
October 2026
Spending followed the budget.
date,description,amount
2026-10-08,Rent,800
Note: receipts are in the office
"""


def test_each_text_has_its_spaces_its_role_and_its_line():
    schema = TableSchema(tuple(Field(name, "string", {}) for name in ("date", "description", "amount")))
    grid, (table,) = committed_tables(SHEET, Vocabulary(schema))

    assert [text[:3] for text in table_texts(grid, table)] == [
        ("Cash book", TextRole.TITLE, 1),
        ("Account holder: Qingshi Village", TextRole.OWNER, 2),
        ("October 2026", TextRole.SUBTITLE, 3),
        ("Spending followed the budget.", TextRole.NOTE, 4),
        ("Note: receipts are in the office", TextRole.NOTE, 7),
    ]

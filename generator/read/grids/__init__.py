"""Reads a table, from a committed CSV file or an imported workbook, into records and findings.

Start at ``read_table``. The modules share these terms:

- A *block* is one of several tables that are side by side under one header row. Most sheets have one.
- An *entry* is a data row, as opposed to a total, a balance or a note.
- A *line* (``FigureLine``) is a row reduced to its amounts and to hints about its role.
- A *run* is a range of consecutive data rows that a total may add up.
- The two *sides* of a ledger are income and expense. A row's *flow* is its income minus its expense.
- A *claim* is a total or balance that the sheet states, kept to be checked against the finished table.
- A *statement* is a financial statement: sums by category, without individual transactions.
- A *book* is one account of one owner, such as the committee's cash. Each book has its own running balance.
  A row's *series* is the tuple of cells that name its book.
- A *label* is the heading of a column (``HeadingLabel``), or the text that says what a row or a figure is.
- A field's *role* is its meaning in the schema. ``lead`` is a row's main text, ``standard`` a rate, and
  ``measure`` the unit of a quantity. A row's ``Role`` is different: entry, total, opening balance and so on.
- ``is_record`` is true if the table is a committed file, and false during an import.
"""

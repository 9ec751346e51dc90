"""Reads a table, from a committed CSV file or an imported workbook, into records and findings.

Start at ``read_table``. The modules share these terms:

- A *block* is one of several tables that are side by side under one header row. Most sheets have one.
- An *entry* is a data row, as opposed to a total, a balance or a note.
- A *line* (``FigureLine``) is a row reduced to its amounts and to hints about its role.
- A *run* is a range of consecutive data rows that a total may add up.
- The two *sides* of a ledger are income and expense. A row's *flow* is its income minus its expense.
- A *claim* is a total or balance that the sheet states, kept to be checked against the finished table.
- A *statement* is a financial statement: sums by category, without individual transactions.
"""

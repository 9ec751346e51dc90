"""The township accountant's packet: one month's ledgers and bank statements of all her villages.

The packet is a table on the month board with one row for each village. The accountant uploads all files at
once (a "drop"), answers at most one question at a time in each row, and submits the ready rows together.
本期无 is a nil report: the declaration that a month had nothing to publish.
"""

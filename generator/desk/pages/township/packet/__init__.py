"""The township accountant's packet: one month's ledgers and bank statements of all her villages."""

# Words for a table's columns of money, about which a note may say "Income is in euros".
en:
  words: [income, expense, expenses, expenditure, spending, receipts, payments, grants, subsidies, balance,
    money in, money out, bookkeeping, books, accounts]
zh:
  words: [收入, 支出, 收支, 余额, 结余, 补贴, 补助, 账目]

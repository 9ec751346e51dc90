# The key of a YAML list that holds only a ledger's income or only its expenses. The value is the side.
en:
  words: {
    income: 收入, incomes: 收入, revenue: 收入, revenues: 收入, receipts: 收入, money in: 收入,
    expense: 支出, expenses: 支出, expenditure: 支出, expenditures: 支出, spending: 支出, payments: 支出,
    money out: 支出}
  fillers: [entries, items, list]
zh:
  words: {收入: 收入, 进账: 收入, 支出: 支出, 开支: 支出, 出账: 支出}
  fillers: [本月, 本期, 明细, 项目]

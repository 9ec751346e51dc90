# The balance with which a ledger ends. A label is that balance if it says nothing else. A label that only
# begins with these words may be one.
en:
  words: [
    closing balance, closing balances, closing bal, closing position, ending balance, ending balances,
    final balances, remaining]
  fillers: [balance, balances, amount, total, money, cash, fund, funds]
zh:
  words: [期末余额, 期末结存, 期末资金, 最终余额]

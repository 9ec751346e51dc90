# The balance with which a ledger begins. A label is that balance if it says nothing else. A label that only
# begins with these words may be one.
en:
  words: [
    opening, initial, opening balance, starting balance, starting balances, starting cash, beginning balance,
    beginning balances, previous balance, previous balances, prior balance, prior balances, old balance,
    brought forward, brought fwd, brought down, b/fwd, bfwd]
  fillers: [balance, balances, bal, amount, total, money, cash, fund, funds, position, equity, reserves]
zh:
  words: [期初余额, 期初结存, 期初资金, 初始余额, 起始余额, 建账余额, 开账余额]

# The name of an account that holds money, as opposed to one for income, expenses or debts.
en:
  words: [
    bank, cash, checking, chequing, cheque account, savings, current account, deposit account, cash book,
    cashbook, money market, paypal, undeposited funds]
  fillers: [
    asset, assets, current, account, accounts, a/c, acct, main, general, business, operating, community, village,
    petty, at, in, on, hand, wallet, the]
zh:
  words: [现金, 银行, 存款]
  fillers: [库存, 资产, 流动, 活期, 账户]

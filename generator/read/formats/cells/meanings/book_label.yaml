# A label that introduces the name of a ledger, which may include its owner, as in "Title: Group 2 accounts".
en:
  words: [title, heading, name, book, ledger, accounts, statement, report, group, fund, account]
zh:
  words: [标题, 名称, 表名, 表, 账, 帐, 账簿, 账本, 账目, 账户, 明细, 公开, 公示, 组, 组别]

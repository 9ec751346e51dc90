# A title with these words is that of a ledger, whatever accounts it also names.
en:
  words: [cash book, bank book, bank statement, income and expenses, income and expenditure,
    receipts and payments]
zh:
  words: [日记账, 日记帐, 收支, 流水, 财务公开, 财务公示, 收入明细, 支出明细, 现金明细, 银行明细, 存款明细, 现金账,
    现金帐, 银行账, 银行帐, 存款账, 存款帐]
  except: [收入明细账, 收入明细帐, 支出明细账, 支出明细帐, 银行账号, 银行账户, 银行帐号, 银行帐户, 存款账号, 存款账户]

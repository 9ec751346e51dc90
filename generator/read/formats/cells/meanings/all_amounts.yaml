# Words by which a title or a note speaks of all of a table's amounts, as in "All figures are in euros".
# The fillers are the other words of such a statement.
en:
  words: [amounts, figures, values, sums, numbers, totals, balances, prices, entries, all payments, all grants,
    all transactions, all money, everything, unit, units, currency, denominated, expressed, stated, kept in,
    this ledger, this table, this sheet, this list, this book, this account, this statement, these accounts]
  except: [figures include, amounts include, totals include, entries include, balances include]
  fillers: [amount, figure, value, sum, money, monetary, financial, reporting, note, notes, nb, n.b., please,
    that, all, every, each, the, a, this, these, above, below, here, are, is, were, was, be, been, have, has,
    in, of, to, as, x, shown, given, listed, reported, recorded, presented, quoted, written, entered, counted,
    measured, rounded, made, payments, grants, subsidies, multiply, by, represents,
    kept, held, paid, received, multiples, scale, measure, measurement, unless,
    otherwise, noted, indicated, specified, throughout, only, table, sheet, ledger, list, account, accounts,
    statement, report, chinese, income and expenses, income and expenditure, receipts and payments]
zh:
  words: [金额, 单位, 币种, 币别, 货币, 本位币, 数字, 数据, 数额, 本表, 此表, 表中, 表内, 计价, 记账, 核算, 列示]
  except: [编制单位, 填报单位, 制表单位, 金额含, 金额包括]
  fillers: [注, 备注, 附注, 说明, 以上, 上述, 以下, 所有, 全部, 各项, 所列, 均, 都, 一律, 以, 按, 为, 是, 用, 计, 计算,
    计量, 统计, 填列, 填写, 结算, 支付, 发放, 表示, 的, 中, 户, 账户, 现汇, 现钞]

# Words by which a note speaks of the whole table, as in "These figures are only estimates".
en:
  words: [this is, these are, these were, this table, this sheet, this file, this ledger, this cash book,
    this list, this text, this version, this document, this election, this vote, this tally, this result,
    these figures, these amounts, these entries, these accounts, these payments, these households, these people,
    these applications, these results, these rules, above, below, status, all figures, all amounts, all entries,
    all payments, all items, all applications, all households, all were, all are, all of, figures are,
    figures shown, amounts are, amounts shown, the figures, the amounts, the list, the table, the ledger,
    the accounts, the results, the result, the election, the vote]
  alone: [this, these]
  fillers: [this, these, kept, neighbouring, neighboring, the, a, an, all, of, for, is, are, was, were, has, have, been, be, still, only, just, merely, now,
    later, subsequently, declared, marked, belong to, belongs to, those, shown, shows, show, listed, lists, here,
    contains, represent, represents, table, sheet, file, page, document, text, version, copy, ledger, book,
    cash book, accounts, list, figures, figure, numbers, amounts, entries, items, payments, spending, income,
    expenses, expenditure, applications, households, people, names, results, result, election, vote, tally,
    entire, whole, next year, next year's, next month, next month's, next quarter, yet, recipients,
    committee, villagers' committee, council, signed, note, nb, important, january, february, march, april,
    may, june, july, august, september, october, november, december]
zh:
  words: [本表, 此表, 该表, 本账, 此账, 本名单, 此名单, 该名单, 以上, 上述, 上列, 以下, 下列, 表中, 表内, 所列, 状态,
    本次, 此次, 本稿, 本文, 本村规民约, 本公约]
  fillers: [注, 备注, 说明, 均, 都, 全部, 为, 系, 是, 属于, 属, 仅, 只, 已, 已经, 被, 尚, 的, 数据, 数字, 数, 金额, 收支,
    收入, 支出, 款项, 账目, 内容, 各项, 人员, 农户, 名单, 申请, 审核, 选举, 结果, 下月, 下年, 明年, 表,
    账, 款, 情况, 发放, 对象, 村民委员会, 民委员会, 村委会, 委会]

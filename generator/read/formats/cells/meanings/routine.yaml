# What notes usually say, also in a negative sentence, without changing what their record means.
en:
  words: [objection, objections, object, objected, complaint, complaints, complain, question, questions, query,
    queries, enquiries, inquiries, any mistake, any mistakes, find a mistake, disagree, dispute, disputes, appeal, contact, ask, tell, telephone,
    inspect, inspection, on display, notice board, noticeboard, end of report, end of list, nothing follows,
    no further entries, no other, intentionally blank, no cash, in cash, no transactions, no income, no expenses, example rows, no debts, no loans,
    no fee, no fees, no charge, no deductions, no discrepancies, no differences, no irregularities, outstanding, source,
    directly, straight into, bank account, bank accounts, bank card, bank cards, same name, different households,
    different people, not a duplicate, not duplicates, separate payments, in duplicate, in triplicate,
    not include, not included, not listed, not shown, excludes, excluded, left out, listed separately,
    shown separately, published separately, kept separately,
    majority, runoff, run-off, second round, spoilt, spoiled, abstentions, unopposed, take office, term of office, not pass through, not go through the]
zh:
  words: [异议, 疑问, 疑义, 有意见, 监督, 举报, 投诉, 反映, 咨询, 联系, 查阅, 查询, 公示期, 以下空白, 以下无, 无正文, 来源, 一式, 示例, 无其他,
    无现金, 无发生额, 无业务, 无债务, 无欠款, 无差, 打卡, 一卡通, 社保卡, 直接发, 直接拨, 同名, 重名, 不是重复, 并非重复, 非重复,
    不含, 不包括, 不包含, 不在本表, 不在此表, 不在此列, 未列入, 不列入, 另表, 另行公布, 另行公示, 另见, 详见,
    过半, 半数, 另行选举, 缺额, 无效票, 废票, 弃权, 任期, 不经过, 不经村, 一式, 存档]

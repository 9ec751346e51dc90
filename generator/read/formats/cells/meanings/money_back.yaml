# An entry that gives money back, and so may mention what was cancelled or paid twice.
en:
  words: [refund, refunds, refunded, deposit, deposits, overpayment, money back, compensation, reimbursement]
  alone: [returned, sent back, duplicate, error, in error, mistake]
zh:
  words: [退款, 退还, 退费, 押金, 定金, 保证金, 赔偿, 违约金]
  alone: [重复, 误记, 记错]

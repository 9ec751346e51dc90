# What money was received for. A row with such a word is not a balance, unless its label also names one.
en:
  words: [
    rent, rents, rental, rentals, lease, leases, hire, letting, lettings, contract, fee, fees, charge, charges,
    dues, subscription, subscriptions, levy, precept, tax, fine, fines, sale, sales, sold, takings, tickets,
    proceeds, purchase, payment, paid, grant, grants, subsidy, subsidies, allocation, funding, donation,
    donations, donated, gift, gifts, contribution, contributions, sponsorship, interest, dividend, dividends,
    refund, rebate, reimbursement, compensation, loan, repayment]
zh:
  words: [
    费, 租, 承包, 发包, 售, 卖, 捐, 赞助, 拨, 补助, 补贴, 补偿, 奖, 转移支付, 利息, 结息, 分红, 收益, 收入, 罚款,
    退款, 借款, 还款, 贷款, 押金, 保证金]

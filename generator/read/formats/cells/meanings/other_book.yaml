# A book of debts, assets or one kind of cost. It has a ledger's columns, but is not a record of cash.
en:
  words: [accounts payable, accounts receivable, payables, receivables, debtors, creditors, unpaid bills,
    unpaid invoices, outstanding bills, outstanding invoices, bills to pay, amounts owed, money owed, arrears,
    accruals, commitments, pledges, purchase orders, fixed assets, asset register, depreciation, inventory]
zh:
  words: [应收, 应付, 内部往来, 往来明细, 往来款, 往来账, 债权债务, 管理费用, 财务费用, 销售费用, 投资收益, 长期投资,
    短期投资, 长期借款, 短期借款, 固定资产, 无形资产, 生物资产, 累计折旧, 在建工程, 库存物资, 公积公益金, 资本,
    本年收益, 收益分配, 生产成本, 经营支出, 其他支出, 公益支出, 经营收入, 补助收入, 其他收入, 上交收入]

# Community fund. Every donation to and grant from the community fund: where it came from, what it went to and
# how much is left.
name: community_fund
title: 社区基金
description: 社区基金每一笔捐入和资助：从哪里来、用在哪里、还剩多少
vocabulary: vocabulary/community_fund.yaml
fieldsMatch: superset
fields:
  - {name: 序号, title: Number, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 日期, title: Date, type: date, example: "2026-03-05", role: date, constraints: {required: true}}
  - {name: 基金, title: Fund, type: string, example: 河心微基金, role: series, constraints: {required: true, maxLength: 40}}
  - {name: 摘要, title: Description, type: string, example: 沿街商户年捐, role: lead, constraints: {required: true, maxLength: 60}}
  # 上年结转 = Brought forward from last year, 单位捐赠 = Donation from an organisation,
  # 居民捐赠 = Donation from residents, 义卖义演 = Charity sale or show, 收益返还 = Returned earnings,
  # 财政配比 = Fiscal matching, 利息 = Interest, 项目资助 = Project grant, 困难帮扶 = Hardship help,
  # 管理费 = Management fee, 其他 = Other
  - {name: 类别, title: Category, type: string, example: 单位捐赠, role: category, words: [上年结转, 单位捐赠, 居民捐赠, 义卖义演, 收益返还, 财政配比, 利息, 项目资助, 困难帮扶, 管理费, 其他], constraints: {required: true}}
  - {name: 捐入, title: Donated, type: number, unit: 元, step: "0.01", example: "3000.00", role: income, description: 冲销和退款写在原来的一栏，写成负数}
  - {name: 支出, title: Expense, type: number, unit: 元, step: "0.01", role: expense, description: 冲销和退款写在原来的一栏，写成负数}
  - {name: 结余, title: Balance, type: number, unit: 元, step: "0.01", example: "15000.00", role: balance, derived: true, constraints: {required: true}}
  - {name: 指定用途, title: Earmarked for, type: string, constraints: {maxLength: 60}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
  - {name: 票据, title: Attached receipts, type: string, role: receipts, optional: true, description: 票据的照片或 PDF，每张一句说明和一个指纹}
primaryKey: [序号]
disclosure:
  category: community
  question: 社区基金收了谁的钱，资助了什么，还剩多少？
  layout: ledger
  cadence: yearly
  applies_to: [community]
  basis: {community: [RC25-34, RC25-42]}
  answers:
    summary:
      say: "社区基金原有 {结余:opening}，收到 {捐入:sum}，支出 {支出:sum}，结余 {结余:closing}。"
      heading: 基金结余
      figure: "结余:closing"
  laws:
    running_balance: {by: [基金]}
    continuity: {by: [基金]}
    sides:
      rules:
        - carried: {类别: [上年结转]}
          income: {类别: [单位捐赠, 居民捐赠, 义卖义演, 收益返还, 财政配比]}
          expense: {类别: [项目资助, 困难帮扶, 管理费]}
    reversals:
      rules:
        - {column: 捐入, told_in: [摘要, 备注], words: [冲, 退, 红字, 更正, 记错, 多记]}
        - {column: 支出, told_in: [摘要, 备注], words: [冲, 退, 红字, 更正, 记错, 多记]}
    not_negative: {rules: [{column: 结余}]}
    ascending: {rules: [{column: 日期, by: [基金]}]}
    in_period: {rules: [{dates: [日期]}]}
    continuous: {rules: [{column: 序号}]}
    repeated: {rules: [{columns: [日期, 基金, 摘要, 捐入]}, {columns: [日期, 基金, 摘要, 支出]}]}

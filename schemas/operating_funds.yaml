# Operating funds. Money that keeps the village (community) running: how much is due, how much arrived, how
# much was used and how much is left.
name: operating_funds
title: 运转经费
description: 保障村（社区）运转的钱：该给多少、到账多少、用了多少、还剩多少
vocabulary: vocabulary/operating_funds.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: J01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 经费项目, title: Funding item, type: string, example: 办公经费, role: lead, constraints: {required: true, maxLength: 60}}
  # 财政 = Government, 集体 = Collective, 捐赠 = Donation, 其他 = Other
  - {name: 来源, title: Source, type: string, example: 财政, words: [财政, 集体, 捐赠, 其他], constraints: {required: true}}
  - {name: 上期结转, title: Brought forward, type: number, unit: 元, step: "0.01", example: "0.00", role: opening, derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 计划拨付, title: Planned allocation, type: number, unit: 元, step: "0.01", example: "13500.00", constraints: {required: true, minimum: "0"}}
  - {name: 实际到账, title: Actually received, type: number, unit: 元, step: "0.01", example: "13500.00", role: income, description: 冲销和退款比本期的还多时写成负数, constraints: {required: true}}
  - {name: 使用, title: Used, type: number, unit: 元, step: "0.01", example: "12500.00", role: expense, description: 冲销和退款比本期的还多时写成负数, constraints: {required: true}}
  - {name: 结余, title: Balance, type: number, unit: 元, step: "0.01", example: "1000.00", role: closing, derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 经费项目, amount: 结余, facts: [实际到账, 使用]}
disclosure:
  category: finance
  question: 保运转的钱到位了没有，够不够用？
  layout: statement
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35, VC25-42], community: [RC25-34]}
  answers:
    summary:
      say: "运转经费到账 {实际到账:sum}，用了 {使用:sum}，结余 {结余:sum}。"
      also:
        - {over: year, say: "到账 {实际到账:sum}，用了 {使用:sum}。"}
      heading: 运转经费结余
      figure: "结余:sum"
  laws:
    period_balance: {by: [主体, 编号]}
    continuity: {by: [主体, 编号]}
    reversals: {rules: [{column: 实际到账, told_in: [说明], words: [冲, 退, 红字, 更正, 记错, 多记]}, {column: 使用, told_in: [说明], words: [冲, 退, 红字, 更正, 记错, 多记]}]}

# Points scheme. Points each household earned for taking part in village affairs and redeemed, by household
# number, with a balance for each household.
name: points
title: 积分制
description: 各户参加村里公共事务得到的积分和兑换，按户号登记，逐户结余
vocabulary: vocabulary/points.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: J-0001, constraints: {required: true, unique: true, pattern: "J-[0-9]{4,6}"}}
  - {name: 日期, title: Date, type: date, example: "2026-03-08", role: date, constraints: {required: true}}
  - {name: 户号, title: Household number, type: string, example: QS-2-014, role: series, constraints: {required: true, pattern: "[A-Z]{2}-[0-9]-[0-9]{3}"}}
  # 期初 = Opening balance, 上年结转 = Brought forward from last year, 环境卫生 = Environment and sanitation,
  # 义务劳动 = Voluntary labour, 互帮互助 = Helping one another, 移风易俗 = Better customs,
  # 建言献策 = Suggestions, 扣分 = Points deducted, 兑换 = Points redeemed
  - {name: 项目, title: Item, type: string, example: 义务劳动, role: category, constraints: {required: true, enum: [期初, 上年结转, 环境卫生, 义务劳动, 互帮互助, 移风易俗, 建言献策, 扣分, 兑换]}}
  - {name: 事由, title: Cause, type: string, example: 清堰沟出工 2 个, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 得分, title: Score, type: integer, unit: 分, example: "20", role: income, description: 记错的写成负数冲销}
  - {name: 扣兑, title: Deducted or redeemed, type: integer, unit: 分, role: expense, description: 记错的写成负数冲销}
  - {name: 结余, title: Balance, type: integer, unit: 分, example: "85", role: balance, derived: true, constraints: {required: true}}
  - {name: 审定, title: Approved by, type: string, example: 二组积分评议小组}
primaryKey: [编号]
row: {title: 户号, outcome: 事由, amount: [得分, 扣兑], notes: [日期], facts: [结余]}
disclosure:
  category: community
  question: 哪一户为什么加分扣分，换了什么，还剩多少分？
  layout: ledger
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  privacy: {户号: alias}
  answers:
    summary:
      question: 各户一共得了多少积分？
      say: "所有户合计原有 {结余:opening}，又得 {得分:sum}，扣分和兑换 {扣兑:sum}，结余 {结余:closing}。"
  laws:
    running_balance: {by: [户号]}
    continuity: {by: [户号]}
    # An appraisal can add points or deduct them.
    sides: {rules: [{opening: {项目: [期初]}, carried: {项目: [上年结转]}, expense: {项目: [扣分, 兑换]}}]}
    reversals: {rules: [{column: 得分, told_in: [事由], words: [冲, 退, 红字, 更正, 记错, 多记]}, {column: 扣兑, told_in: [事由], words: [冲, 退, 红字, 更正, 记错, 多记]}]}
    not_negative: {rules: [{column: 结余, where: {项目: [兑换]}}]}
    ascending: {rules: [{column: 日期, by: [户号]}]}
    in_period: {rules: [{dates: [日期]}]}
    continuous: {rules: [{column: 编号}]}
    requires: {rules: [{filled: [审定], where: {项目: [环境卫生, 义务劳动, 互帮互助, 移风易俗, 建言献策, 扣分, 兑换]}}]}

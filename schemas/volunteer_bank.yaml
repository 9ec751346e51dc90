# Time bank. Service hours that volunteers deposit and withdraw, with a balance for each volunteer code; two
# people verify each entry.
name: volunteer_bank
title: 爱心银行
description: 志愿者存入和支取的服务时长，按志愿者代号逐人结余，每笔两人核实
vocabulary: vocabulary/volunteer_bank.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: A-0001, constraints: {required: true, unique: true, pattern: "A-[0-9]{4,6}"}}
  - {name: 日期, title: Date, type: date, example: "2026-03-05", role: date, constraints: {required: true}}
  - {name: 志愿者, title: Volunteer, type: string, example: V012, role: series, constraints: {required: true, pattern: "V[0-9]{3}"}}
  # 期初 = Opening balance, 上年结转 = Brought forward from last year, 陪同就医 = Going along to the doctor,
  # 送餐 = Delivering meals, 打扫 = Cleaning, 理发 = Haircut, 辅导作业 = Helping with homework,
  # 代办 = Running errands, 被服务 = Service received
  - {name: 服务, title: Services, type: string, example: 陪同就医, role: category, constraints: {required: true, enum: [期初, 上年结转, 陪同就医, 送餐, 打扫, 理发, 辅导作业, 代办, 被服务]}}
  - {name: 摘要, title: Description, type: string, example: 陪独居老人到镇卫生院, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 存入, title: Paid in, type: number, unit: 小时, step: "0.5", example: "2.5", role: income, description: 记错的写成负数冲销}
  - {name: 支取, title: Drawn out, type: number, unit: 小时, step: "0.5", role: expense, description: 记错的写成负数冲销}
  - {name: 结余, title: Balance, type: number, unit: 小时, step: "0.5", example: "9.5", role: balance, derived: true, constraints: {required: true}}
  - {name: 核实, title: Verified by, type: string, example: 网格员}
  - {name: 复核, title: Rechecked by, type: string, example: 社工}
primaryKey: [编号]
row: {title: 志愿者, outcome: 摘要, amount: [存入, 支取], notes: [日期], facts: [结余]}
disclosure:
  category: community
  question: 谁存了多少小时的好事，用了多少，还剩多少？
  layout: ledger
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  privacy: {志愿者: alias}
  answers:
    summary:
      question: 爱心银行一共存了多少小时？
      say: "所有志愿者合计原有 {结余:opening}，又存入 {存入:sum}，支取 {支取:sum}，结余 {结余:closing}。"
  laws:
    running_balance: {by: [志愿者]}
    continuity: {by: [志愿者]}
    sides:
      rules:
        - opening: {服务: [期初]}
          carried: {服务: [上年结转]}
          income: {服务: [陪同就医, 送餐, 打扫, 理发, 辅导作业, 代办]}
          expense: {服务: [被服务]}
    reversals: {rules: [{column: 存入, told_in: [摘要], words: [冲, 退, 红字, 更正, 记错, 多记]}, {column: 支取, told_in: [摘要], words: [冲, 退, 红字, 更正, 记错, 多记]}]}
    distinct: {rules: [{columns: [核实, 复核]}]}
    not_negative: {rules: [{column: 结余, where: {服务: [被服务]}}]}
    requires: {rules: [{filled: [核实, 复核], where: {服务: [陪同就医, 送餐, 打扫, 理发, 辅导作业, 代办, 被服务]}}]}
    ascending: {rules: [{column: 日期, by: [志愿者]}]}
    in_period: {rules: [{dates: [日期]}]}
    continuous: {rules: [{column: 编号}]}

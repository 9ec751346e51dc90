# Welfare lottery projects. Projects funded by the welfare lottery: which level of government provided the
# money, how much, what it is used for and whether the work is finished.
name: welfare_lottery
title: 福彩公益金项目
description: 福利彩票公益金资助的项目：哪一级的钱、多少、用在哪里、做完没有
vocabulary: vocabulary/welfare_lottery.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: F01, constraints: {required: true, unique: true}}
  - {name: 项目, title: Item, type: string, example: 青石村互助养老点改造, role: lead, constraints: {required: true, maxLength: 60}}
  # 中央 = Central, 省级 = Provincial, 市级 = City, 县级 = County
  - {name: 资金级别, title: Level of funds, type: string, example: 省级, role: category, words: [中央, 省级, 市级, 县级], constraints: {required: true}}
  - {name: 地点, title: Place, type: string, example: 青石村, constraints: {required: true, maxLength: 60}}
  - {name: 资助金额, title: Amount granted, type: number, unit: 元, step: "0.01", example: "60000.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 已使用, title: Used so far, type: number, unit: 元, step: "0.01", example: "52000.00", constraints: {required: true, minimum: "0"}}
  - {name: 结余, title: Balance, type: number, unit: 元, step: "0.01", example: "8000.00", role: balance, constraints: {required: true}}
  - {name: 开工日, title: Work started, type: date, example: "2026-04-10"}
  - {name: 完工日, title: Work finished, type: date}
  - {name: 用途, title: Purpose, type: string, example: 无障碍卫生间和 8 张床位, constraints: {required: true, maxLength: 60}}
  # 已设置 = In place, 未设置 = Not in place, 不适用 = Not applicable
  - {name: 福彩标识, title: Welfare lottery sign, type: string, example: 已设置, constraints: {required: true, enum: [已设置, 未设置, 不适用]}}
primaryKey: [编号]
row: {title: 项目, outcome: 用途, amount: 已使用, facts: [资助金额]}
disclosure:
  category: projects
  question: 福彩公益金用在哪里，用了多少？
  layout: project
  cadence: yearly
  applies_to: [township, county]
  basis: {}
  answers:
    summary:
      time: to_date
      say: "福彩公益金资助 {资助金额:sum}，已使用 {已使用:sum}，结余 {结余:sum}。"
      also:
        - {say: "用在{项目:list}。"}
      heading: 资助金额
      figure: "资助金额:sum"
  laws:
    sums: {rules: [{is: 结余, of: [资助金额], less: [已使用]}]}
    date_order: {rules: [{dates: [开工日, 完工日]}]}
    budget: {rules: [{plan: 资助金额, actual: 已使用}]}

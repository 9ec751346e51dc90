# Yearly income and expense plan. The income and expenses planned at the start of the year, changes made
# during the year, and progress to date.
name: finance_plan
title: 年度收支计划
description: 年初定下的收入和支出计划、年中的调整，以及已经完成多少
vocabulary: vocabulary/finance_plan.yaml
fields:
  - {name: 行次, title: Line, type: string, example: "1", constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  # 收入 = Income, 支出 = Expense
  - {name: 类别, title: Category, type: string, example: 支出, role: kind, constraints: {required: true, enum: [收入, 支出]}}
  - {name: 项目, title: Item, type: string, example: 环境卫生, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 年初计划, title: Plan at start of year, type: number, unit: 元, step: "0.01", example: "42000.00", constraints: {required: true, minimum: "0"}}
  - {name: 调整, title: Adjustment, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true}}
  - {name: 现计划, title: Current plan, type: number, unit: 元, step: "0.01", example: "42000.00", constraints: {required: true, minimum: "0"}}
  - {name: 已完成, title: Done so far, type: number, unit: 元, step: "0.01", constraints: {minimum: "0"}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 100}}
primaryKey: [行次]
row: {title: 项目, amount: 已完成, notes: [主体, 类别], facts: [现计划]}
disclosure:
  category: finance
  question: 今年打算收多少、花多少，做到哪一步了？
  layout: statement
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      time: record
      where: {类别: [支出], 项目: [合计]}
      say: "计划支出 {现计划:sum}。"
      also:
        - {where: {类别: [支出], 项目: [合计]}, say: "已支出 {已完成:sum}。"}
        - {where: {类别: [收入], 项目: [合计]}, say: "计划收入 {现计划:sum}。"}
        - {where: {类别: [收入], 项目: [合计]}, say: "已收到 {已完成:sum}。"}
      heading: 计划支出
      figure: "现计划:sum"
  laws:
    sums: {rules: [{is: 现计划, of: [年初计划, 调整]}]}
    total: {by: [主体, 类别], label: 项目, total: 合计, of: [年初计划, 调整, 现计划, 已完成]}
    budget: {rules: [{plan: 现计划, actual: 已完成, where: {类别: [支出]}}]}
    of_which: {rules: [{label: 项目, of: [年初计划, 现计划, 已完成], by: [主体, 类别]}]}

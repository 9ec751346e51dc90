# Work done for the government. Work the villagers' (residents') committee helps the government with: who
# delegated it, on what basis, funds received and spent, and progress.
name: assist_government
title: 协助政府工作
description: 村（居）委会协助政府开展的工作：谁委托、依据什么、经费到账和支出、完成情况
vocabulary: vocabulary/assist_government.yaml
fields:
  - {name: 序号, title: Number, type: integer, example: "1", role: number, constraints: {required: true, unique: true, minimum: "1"}}
  - {name: 事项, title: Matter, type: string, example: 森林防火巡护, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 委托部门, title: Entrusting department, type: string, example: 县林业局, constraints: {required: true}}
  - {name: 依据, title: Basis, type: string, example: 示范县林〔2025〕7 号, constraints: {required: true, maxLength: 60}}
  - {name: 约定经费, title: Agreed funds, type: number, unit: 元, step: "0.01", example: "6000.00", description: 全年约定的经费；没有经费的写 0, constraints: {required: true, minimum: "0"}}
  - {name: 上期结余, title: Previous balance, type: number, unit: 元, step: "0.01", example: "0.00", role: opening, derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 到账, title: Received, type: number, unit: 元, step: "0.01", example: "3000.00", role: income, description: 冲销和退款比本期的还多时写成负数, constraints: {required: true}}
  - {name: 支出, title: Expense, type: number, unit: 元, step: "0.01", example: "1760.00", role: expense, description: 冲销和退款比本期的还多时写成负数, constraints: {required: true}}
  - {name: 结余, title: Balance, type: number, unit: 元, step: "0.01", example: "1240.00", role: closing, derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 本年累计到账, title: Received this year to date, type: number, unit: 元, step: "0.01", example: "6000.00", constraints: {required: true, minimum: "0"}}
  - {name: 完成情况, title: Completion, type: string, example: 巡护 64 次，无火情, constraints: {required: true, maxLength: 100}}
primaryKey: [序号]
row: {title: 事项, outcome: 完成情况, facts: [到账, 支出, 结余]}
disclosure:
  category: affairs
  question: 村里替政府做了哪些事，钱给够没有，怎么用的？
  layout: register
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      say: "协助政府工作的经费到账 {到账:sum}，支出 {支出:sum}，结余 {结余:sum}。"
      also:
        - {say: "做的事：{事项:list}。"}
  laws:
    period_balance: {by: [事项]}
    continuity: {by: [事项]}
    reversals: {rules: [{column: 到账, told_in: [完成情况], words: [冲, 退, 红字, 更正, 记错, 多记]}, {column: 支出, told_in: [完成情况], words: [冲, 退, 红字, 更正, 记错, 多记]}]}
    limits: {rules: [{less: 到账, more: 本年累计到账}]}
    budget: {rules: [{plan: 约定经费, actual: 本年累计到账}]}

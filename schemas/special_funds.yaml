# Special funds. Earmarked funds from higher levels of government and other sources: the amounts received,
# used and remaining.
name: special_funds
title: 专项资金
description: 上级和各方面给的、只能用在指定用途上的钱：收到、使用和结余
vocabulary: vocabulary/special_funds.yaml
fieldsMatch: superset
fields:
  - {name: 编号, title: Reference, type: string, example: X01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 资金名称, title: Name of funds, type: string, example: 一事一议财政奖补, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 来源, title: Source, type: string, example: 县财政, constraints: {required: true, maxLength: 60}}
  - {name: 指定用途, title: Earmarked for, type: string, example: 道路硬化, constraints: {required: true, maxLength: 60}}
  - {name: 上期结转, title: Brought forward, type: number, unit: 元, step: "0.01", example: "0.00", role: opening, derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 收到, title: Amount received, type: number, unit: 元, step: "0.01", example: "60000.00", role: income, description: 冲销和退款比本期的还多时写成负数, constraints: {required: true}}
  - {name: 使用, title: Used, type: number, unit: 元, step: "0.01", example: "45000.00", role: expense, description: 冲销和退款比本期的还多时写成负数, constraints: {required: true}}
  - {name: 结余, title: Balance, type: number, unit: 元, step: "0.01", example: "15000.00", role: closing, derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 不经村账, title: Paid directly, type: number, unit: 元, step: "0.01", role: off_books, optional: true, description: 本期的钱里，由别的单位直接付或代管的, constraints: {minimum: "0"}}
  - {name: 用在哪里, title: What it was used for, type: string, constraints: {maxLength: 200}}
primaryKey: [编号]
row: {title: 资金名称, outcome: 用在哪里, facts: [收到, 使用, 结余]}
disclosure:
  category: finance
  question: 专项的钱收到多少、用在哪里、还剩多少？
  layout: statement
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  things: {key: 编号, cited: 专项, now: [用在哪里]}
  answers:
    summary:
      say: "专项资金收到 {收到:sum}，用了 {使用:sum}，结余 {结余:sum}。"
      also:
        - {having: 不经村账, say: "本期的钱里 {不经村账:sum}不经村账。"}
        - {having: 上期结转, say: "上期结转 {上期结转:sum}。"}
        - {over: year, say: "收到 {收到:sum}，用了 {使用:sum}。"}
      heading: 专项资金结余
      figure: "结余:sum"
    fund:
      question: "{资金名称}有多少，用了多少？"
      each: 编号
      say: "{资金名称}收到 {收到}，用了 {使用}，结余 {结余}。"
      also:
        - {having: 不经村账, say: "本期的钱里 {不经村账:sum}不经村账。"}
        - {having: 上期结转, say: "上期结转 {上期结转:sum}。"}
        - {say: "来源是{来源}，指定用于{指定用途}。"}
        - {over: year, say: "{资金名称}收到 {收到:sum}，用了 {使用:sum}。"}
      heading: 结余
      figure: 结余
  laws:
    period_balance: {by: [主体, 编号]}
    continuity: {by: [主体, 编号]}
    reversals: {rules: [{column: 收到, told_in: [用在哪里], words: [冲, 退, 红字, 更正, 记错, 多记]}, {column: 使用, told_in: [用在哪里], words: [冲, 退, 红字, 更正, 记错, 多记]}]}

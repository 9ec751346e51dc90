# Disaster relief funds and goods. Disaster relief funds and goods: what was in hand from the last period,
# what came in, where it was used and what is left; anything unused carries over to the next period.
name: relief_funds
title: 救灾救助款物
description: 救灾救助的资金和物资上期存多少、收了多少、用在哪里、还剩多少；没用完的，下一期接着列
vocabulary: vocabulary/relief_funds.yaml
fieldsMatch: superset
fields:
  - {name: 编号, title: Reference, type: string, example: JZ-01, constraints: {required: true, unique: true, pattern: "JZ-[0-9]{2,3}"}}
  - {name: 接收日, title: Date taken in, type: date, example: "2026-07-02", role: date, constraints: {required: true}}
  # 资金 = Funds, 物资 = Goods
  - {name: 种类, title: Kind, type: string, example: 物资, role: category, constraints: {required: true, enum: [资金, 物资]}}
  - {name: 名称, title: Name, type: string, example: 大米, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 来源, title: Source, type: string, example: 县应急管理局, constraints: {required: true, maxLength: 40}}
  - {name: 单位, title: Unit, type: string, example: 袋, role: measure, constraints: {required: true, maxLength: 10}}
  - {name: 上期结存, title: Stock from last period, type: number, step: "0.01", example: "0", derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 接收, title: Taken in, type: number, step: "0.01", example: "120", constraints: {required: true, minimum: "0"}}
  - {name: 使用, title: Used, type: number, step: "0.01", example: "112", constraints: {required: true, minimum: "0"}}
  - {name: 结存, title: Stock left, type: number, step: "0.01", example: "8", derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 折合金额, title: Value in yuan, type: number, unit: 元, step: "0.01", example: "9600.00", role: amount, constraints: {minimum: "0"}}
  - {name: 不经村账, title: Paid directly, type: number, unit: 元, step: "0.01", role: off_books, optional: true, description: 本期的钱里，由别的单位直接付或代管的, constraints: {minimum: "0"}}
  - {name: 用途, title: Purpose, type: string, example: 受淹 56 户每户 2 袋, constraints: {required: true, maxLength: 100}}
  - {name: 发放日, title: Date handed out, type: date, example: "2026-07-03"}
  - {name: 保管, title: Kept by, type: string, example: 村保管员}
  - {name: 核对, title: Checked by, type: string, example: 村务监督委员会}
primaryKey: [编号]
row: {title: 名称, outcome: 用途, facts: [接收, 使用, 结存]}
disclosure:
  category: welfare
  question: 救灾的钱和东西收了多少，发到哪里，还剩多少？
  layout: register
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      say: "救灾救助款物有{名称:list}。"
      also:
        - {where: {种类: [资金]}, say: "资金收到 {接收:sum}，用了 {使用:sum}，结存 {结存:sum}。", none: 没有资金类款项。}
        - {where: {种类: [资金]}, having: 不经村账, say: "本期的钱里 {不经村账:sum}不经村账，涉及的款项结存 {结存:sum}。"}
        - {where: {种类: [资金]}, having: 上期结存, say: "资金的上期结存 {上期结存:sum}。"}
        - {over: year, where: {种类: [资金]}, say: "资金收到 {接收:sum}，用了 {使用:sum}。"}
  laws:
    sums: {rules: [{is: 结存, of: [上期结存, 接收], less: [使用]}]}
    continuity: {by: [编号], opening: 上期结存, closing: 结存}
    date_order: {rules: [{dates: [接收日, 发放日]}]}
    distinct: {rules: [{columns: [保管, 核对]}]}

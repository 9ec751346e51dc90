# Quarterly earnings statement. The statement of earnings and their distribution for a quarter or a month, and
# for the year to date.
name: interim_income
title: 季度收益表
description: 一个季度或一个月的收益及收益分配表，和年初以来的累计
vocabulary: vocabulary/interim_income.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村集体经济组织 2026 年第三季度收益及收益分配表, role: lead, constraints: {required: true, maxLength: 60}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 截止日, title: End date, type: date, example: "2026-09-30", role: date, constraints: {required: true}}
  - {name: 本期收入合计, title: Total income of the period, type: number, unit: 元, step: "0.01", example: "9000.00"}
  - {name: 本期支出合计, title: Total expenses of the period, type: number, unit: 元, step: "0.01", example: "6000.00"}
  - {name: 本期净收益, title: Net earnings of the period, type: number, unit: 元, step: "0.01", example: "3000.00"}
  - {name: 本年累计收入合计, title: "Total income, year to date", type: number, unit: 元, step: "0.01", example: "30000.00"}
  - {name: 本年累计支出合计, title: "Total expenses, year to date", type: number, unit: 元, step: "0.01", example: "20000.00"}
  - {name: 本年累计净收益, title: "Net earnings, year to date", type: number, unit: 元, step: "0.01", example: "10000.00"}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # Earnings
  收益:
    title: 收益
    fields:
      - {name: 项目, title: Item, type: string, example: 经营收入, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 本期数, title: This period, type: number, unit: 元, step: "0.01", example: "9000.00"}
      - {name: 本年累计, title: Year to date, type: number, unit: 元, step: "0.01", example: "30000.00"}
    row: {title: 项目, amount: 本期数, facts: [本年累计]}
disclosure:
  category: finance
  question: 这个季度集体赚了多少，今年一共赚了多少？
  layout: document
  cadence: event
  applies_to: [village]
  basis: {village: [VC18-30, VC25-35]}
  answers:
    summary:
      say: "这是{主体}到{截止日}的收益。"
      also:
        - {say: "本年累计净收益 {本年累计净收益}。"}
        - {say: "本期净收益 {本期净收益}。"}
      heading: "{year}年累计净收益"
      figure: 本年累计净收益
  laws:
    sums:
      rules:
        - {is: 本期净收益, of: [本期收入合计], less: [本期支出合计]}
        - {is: 本年累计净收益, of: [本年累计收入合计], less: [本年累计支出合计]}
    part_totals:
      rules:
        - {stated: 本期收入合计, part: 收益, of: 本期数, where: {项目: [经营收入, 投资收益, 补助收入, 其他收入]}}
        - {stated: 本期支出合计, part: 收益, of: 本期数, where: {项目: [经营支出, 税金及附加, 管理费用, 公益支出, 其他支出, 所得税费用]}}
        - {stated: 本期净收益, part: 收益, of: 本期数, where: {项目: [净收益]}}
        - {stated: 本年累计收入合计, part: 收益, of: 本年累计, where: {项目: [经营收入, 投资收益, 补助收入, 其他收入]}}
        - {stated: 本年累计支出合计, part: 收益, of: 本年累计, where: {项目: [经营支出, 税金及附加, 管理费用, 公益支出, 其他支出, 所得税费用]}}
        - {stated: 本年累计净收益, part: 收益, of: 本年累计, where: {项目: [净收益]}}
    in_period: {rules: [{dates: [截止日]}]}

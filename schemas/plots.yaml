# Allotting vegetable plots. Total area of vegetable plots allotted by household, area per household and each
# household's plot; only household numbers are recorded.
name: plots
title: 菜园地分配
description: 菜园地按户分配的总面积、每户面积和各户地块，只登记户号
vocabulary: vocabulary/plots.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 安置点菜园地分配, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 分配日, title: Allotment date, type: date, example: "2026-03-18", role: date, constraints: {required: true}}
  # 抽签 = Drawing lots, 协商 = By agreement, 按序选择 = Choosing in turn
  - {name: 方式, title: Method, type: string, example: 抽签, words: [抽签, 协商, 按序选择], constraints: {required: true}}
  - {name: 可分面积, title: Area available, type: number, unit: 平方米, step: "0.01", example: "900.00", constraints: {required: true, minimum: "0"}}
  - {name: 户数, title: Number of households, type: integer, unit: 户, example: "12", constraints: {required: true, minimum: "0"}}
  - {name: 每户面积, title: Area per household, type: number, unit: 平方米, step: "0.01", example: "60.00", constraints: {required: true, minimum: "0"}}
  - {name: 已分面积, title: Area allotted, type: number, unit: 平方米, step: "0.01", example: "720.00", constraints: {required: true, minimum: "0"}}
  - {name: 剩余面积, title: Area left, type: number, unit: 平方米, step: "0.01", example: "180.00", constraints: {required: true, minimum: "0"}}
  - {name: 期限, title: Time limit, type: string, example: 2026 年 4 月至 2031 年 3 月}
  - {name: 说明, title: Note, type: string, example: 剩余地留作晒坝, role: text, constraints: {maxLength: 400}}
parts:
  # Plot
  地块:
    title: 各户地块
    fields:
      - {name: 户号, title: Household number, type: string, example: QS-A-01, role: lead, constraints: {required: true, unique: true, pattern: "[A-Z]{2}-[A-Z]-[0-9]{2}"}}
      - {name: 地块, title: Plot, type: string, example: 东 1, constraints: {required: true, unique: true}}
      - {name: 面积, title: Area, type: number, unit: 平方米, step: "0.01", example: "60.00", role: amount, constraints: {required: true, minimum: "0"}}
    primaryKey: [户号]
    row: {title: 户号, amount: 面积, notes: [地块]}
disclosure:
  category: assets
  question: 菜园地怎么分的，每户一样多吗，还剩多少？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  document: true
  answers:
    summary:
      say: "菜园地分给 {户数}，每户 {每户面积}，还剩 {剩余面积}。"
      heading: 每户面积
      figure: 每户面积
  laws:
    product: {of: [户数, 每户面积], is: 已分面积}
    sums: {rules: [{is: 剩余面积, of: [可分面积], less: [已分面积]}]}
    limits: {rules: [{less: 已分面积, more: 可分面积}]}
    counts: {rules: [{stated: 户数, part: 地块}]}
    part_totals: {rules: [{stated: 已分面积, part: 地块, of: 面积}]}
    reference: {rules: [{part: 地块, column: 面积, item: plots, to: 每户面积}]}

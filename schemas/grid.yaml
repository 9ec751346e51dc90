# Grids and patrols. The grid boundaries, who is in charge, what patrols found and when it was dealt with.
name: grid
title: 网格与巡逻
description: 网格怎么划、谁负责，巡逻发现了什么、何时处理
vocabulary: vocabulary/grid.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村网格和巡逻, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 网格数, title: Number of grids, type: integer, unit: 个, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 户数, title: Number of households, type: integer, unit: 户, example: "386", constraints: {required: true, minimum: "0"}}
  - {name: 巡逻次数, title: Number of patrols, type: integer, unit: 次, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 说明, title: Note, type: string, example: 网格长是各组组长或代表, role: text, constraints: {maxLength: 400}}
parts:
  # Grids
  网格:
    title: 网格
    fields:
      - {name: 网格, title: Grids, type: string, example: 第一网格, role: lead, constraints: {required: true, maxLength: 20}}
      - {name: 范围, title: Scope, type: string, example: 一组、二组, role: group, constraints: {required: true}}
      - {name: 网格长, title: Grid leader, type: string, example: 一组组长, constraints: {required: true}}
      - {name: 户数, title: Number of households, type: integer, unit: 户, example: "128", constraints: {required: true, minimum: "0"}}
      - {name: 联系, title: Contact, type: string, example: 便民服务站转, constraints: {maxLength: 40}}
    primaryKey: [网格]
    row: {title: 网格, outcome: 范围, facts: [网格长, 联系]}
  # Patrols
  巡逻:
    title: 巡逻
    fields:
      - {name: 发现日, title: Date found, type: date, example: "2026-06-28", role: date, constraints: {required: true}}
      - {name: 路线, title: Route, type: string, example: 河堤一线, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 人数, title: Number of people, type: integer, unit: 人, example: "6", constraints: {required: true, minimum: "0"}}
      - {name: 发现, title: Found, type: string, example: 堤脚渗水一处, constraints: {required: true, maxLength: 120}}
      - {name: 处理日, title: Date dealt with, type: date, example: "2026-06-28"}
      - {name: 处理, title: Action taken, type: string, example: 当晚沙袋压住, constraints: {maxLength: 120}}
    row: {title: 发现, outcome: 处理, notes: [发现日, 路线]}
disclosure:
  category: community
  question: 我家归哪个网格，谁负责，巡逻发现的事处理了吗？
  layout: document
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  document: true
  answers:
    summary:
      time: record
      part: 网格
      say: "分为{网格:list}。"
      also:
        - {say: "巡逻 {巡逻次数}。"}
  laws:
    counts: {rules: [{stated: 网格数, part: 网格}, {stated: 巡逻次数, part: 巡逻}]}
    part_totals: {rules: [{stated: 户数, part: 网格, of: 户数}]}
    date_order: {rules: [{part: 巡逻, dates: [发现日, 处理日]}]}
    repeated: {rules: [{part: 网格, columns: [范围]}]}
    ascending: {rules: [{part: 巡逻, column: 发现日}]}

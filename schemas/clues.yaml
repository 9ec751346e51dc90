# Problem reports. Reports of problems in villages and communities across the county, received and handled;
# only case counts are published.
name: clues
title: 问题线索
description: 全县村（社区）方面问题线索的受理和办理，只列件数
vocabulary: vocabulary/clues.yaml
fields:
  - {name: 类别, title: Category, type: string, example: 资金资产资源, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 受理, title: Taken in, type: integer, unit: 件, example: "12", constraints: {required: true, minimum: "0"}}
  - {name: 已办结, title: Closed, type: integer, unit: 件, example: "10", constraints: {required: true, minimum: "0"}}
  - {name: 正在办理, title: In progress, type: integer, unit: 件, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 办结中查实, title: Confirmed among closed, type: integer, unit: 件, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 已反馈, title: Answered, type: integer, unit: 件, example: "9", constraints: {required: true, minimum: "0"}}
  - {name: 截止日, title: End date, type: date, example: "2026-09-30", role: date, constraints: {required: true}}
primaryKey: [类别]
row: {title: 类别, facts: [受理, 已办结, 办结中查实], remaining: 正在办理}
disclosure:
  category: supervision
  question: 反映上去的问题，查了多少，办完多少？
  layout: statement
  cadence: yearly
  applies_to: [county]
  basis: {}
  answers:
    summary:
      time: record
      say: "受理 {受理:sum}，已办结 {已办结:sum}，正在办理 {正在办理:sum}。"
      also:
        - {say: "办结的里查实 {办结中查实:sum}。"}
  laws:
    sums: {rules: [{is: 受理, of: [已办结, 正在办理]}]}
    limits: {rules: [{less: 已办结, more: 受理}, {less: 办结中查实, more: 已办结}, {less: 已反馈, more: 受理}]}
    total: {label: 类别, total: 合计, of: [受理, 已办结, 正在办理, 办结中查实, 已反馈]}
    of_which: {rules: [{label: 类别, of: [受理, 已办结, 正在办理]}]}

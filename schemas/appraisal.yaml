# Democratic appraisal. The yearly appraisal of members of the villagers' (residents') committee: how many
# attended and how they voted.
name: appraisal
title: 民主评议
description: 一年一次对村（居）委会成员的评议：到会多少人，各得多少票
vocabulary: vocabulary/appraisal.yaml
fields:
  - {name: 职务, title: Post, type: string, example: 主任, role: entity, constraints: {required: true, maxLength: 40}}
  - {name: 姓名, title: Name, type: string, example: 甲某某, role: lead, constraints: {required: true, maxLength: 20}}
  - {name: 评议日, title: Appraisal date, type: date, example: "2025-12-26", role: date, constraints: {required: true}}
  - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "42", constraints: {required: true, minimum: "0"}}
  - {name: 参评, title: Took part, type: integer, unit: 人, example: "39", constraints: {required: true, minimum: "0"}}
  - {name: 优秀, title: Excellent, type: integer, unit: 票, example: "20", constraints: {required: true, minimum: "0"}}
  - {name: 称职, title: Competent, type: integer, unit: 票, example: "15", constraints: {required: true, minimum: "0"}}
  - {name: 基本称职, title: Basically competent, type: integer, unit: 票, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 不称职, title: Not competent, type: integer, unit: 票, example: "1", constraints: {required: true, minimum: "0"}}
  # 优秀 = Excellent, 称职 = Competent, 基本称职 = Basically competent, 不称职 = Not competent
  - {name: 结果, title: Result, type: string, example: 称职, constraints: {required: true, enum: [优秀, 称职, 基本称职, 不称职]}}
  # 优秀 = Excellent, 称职 = Competent, 基本称职 = Basically competent, 不称职 = Not competent
  - {name: 上年结果, title: Last year's result, type: string, example: 称职, constraints: {enum: [优秀, 称职, 基本称职, 不称职]}}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 200}}
primaryKey: [职务, 姓名]
row: {title: 姓名, outcome: 职务, facts: [优秀, 称职, 基本称职, 不称职], state: 结果, done: [优秀, 称职]}
disclosure:
  category: supervision
  question: 大家给干部打了多少分？
  layout: scorecard
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-33, VC18-30, VC25-38, VC25-35], community: [RC25-37, RC25-34]}
  answers:
    summary:
      counts: 人次
      time: record
      say: "评议结果：{结果:tally}。"
      also:
        - {where: {结果: [不称职]}, none: 没有人评为不称职。, say: "评为不称职的：{职务:list}。"}
  laws:
    sums: {rules: [{is: 参评, of: [优秀, 称职, 基本称职, 不称职]}]}
    requires: {rules: [{where: {上年结果: [不称职], 结果: [不称职]}, filled: [说明], articles: {village: [VC18-33, VC25-38], community: [RC25-37-unfit]}}]}
    limits: {rules: [{less: 参评, more: 应到}]}

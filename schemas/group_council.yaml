# Group councils. Each meeting of a villagers' (residents') group council: what was discussed and what was
# decided.
name: group_council
title: 小组议事会
description: 村（居）民小组议事会的每次会：议了什么，定了什么
vocabulary: vocabulary/group_council.yaml
fields:
  - {name: 组, title: Group, type: string, example: 三组, role: group, constraints: {required: true, maxLength: 30}}
  - {name: 日期, title: Date, type: date, example: "2026-07-10", role: date, constraints: {required: true}}
  - {name: 议题, title: Topic, type: string, example: 蓄水池清淤停水怎样安排, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "7", constraints: {required: true, minimum: "1"}}
  - {name: 实到, title: Present, type: integer, unit: 人, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 旁听, title: Observers, type: integer, unit: 人, example: "4", constraints: {minimum: "0"}}
  - {name: 赞成, title: For, type: integer, unit: 人, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 反对, title: Against, type: integer, unit: 人, example: "0", constraints: {required: true, minimum: "0"}}
  - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "0", constraints: {required: true, minimum: "0"}}
  - {name: 结果, title: Result, type: string, example: 错开清早做饭时间，七点停水, role: text, constraints: {required: true, maxLength: 200}}
  - {name: 落实, title: Carried out, type: string, example: 已办, constraints: {maxLength: 200}}
primaryKey: [组, 日期, 议题]
row: {title: 议题, outcome: 结果, notes: [日期, 组], facts: [落实]}
disclosure:
  category: community
  question: 我们组里上个月议了什么事，定下来没有？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-32, VC25-35], community: [RC25-34]}
  answers:
    summary:
      top: 日期
      time: record
      rows: each
      say: "{组}议了「{议题:brief}」：{结果:brief}。"
  laws:
    sums: {rules: [{is: 实到, of: [赞成, 反对, 弃权]}]}
    sizes: {rules: [{number: 应到, articles: {village: [PR-group-council], community: [PR-group-council]}}]}
    limits: {rules: [{less: 实到, more: 应到}]}

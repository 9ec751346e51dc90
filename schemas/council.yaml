# Community council. The community council's votes on courtyard projects: for, against, abstentions and the
# result.
name: council
title: 社区议事会
description: 社区议事会对院落项目的表决：赞成、反对、弃权和结果
vocabulary: vocabulary/council.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 河心社区议事会 2026 年表决, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 议事会成员, title: Council members, type: integer, unit: 人, example: "37", constraints: {required: true, minimum: "1"}}
  - {name: 会议规则, title: Meeting rules, type: string, example: 河心社区议事会章程, constraints: {required: true, maxLength: 200}}
  - {name: 通过项目数, title: Projects passed, type: integer, unit: 个, example: "5", constraints: {required: true, minimum: "0"}}
  - {name: 通过总额, title: Total passed, type: number, unit: 元, step: "0.01", example: "68200.00", constraints: {required: true, minimum: "0"}}
  - {name: 未通过项目数, title: Projects not passed, type: integer, unit: 个, example: "1", constraints: {required: true, minimum: "0"}}
parts:
  # Passed review
  通过:
    title: 通过的项目
    fields:
      - {name: 项目, title: Item, type: string, example: 楼道扶手, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 提出, title: Raised by, type: string, example: 一院, constraints: {required: true, maxLength: 200}}
      - {name: 日期, title: Date, type: date, example: "2026-05-16", role: date, constraints: {required: true}}
      - {name: 预算, title: Budget, type: number, unit: 元, step: "0.01", example: "12000.00", constraints: {required: true, minimum: "0"}}
      - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "37", constraints: {required: true, minimum: "1"}}
      - {name: 实到, title: Present, type: integer, unit: 人, example: "34", constraints: {required: true, minimum: "0"}}
      - {name: 赞成, title: For, type: integer, unit: 人, example: "29", constraints: {required: true, minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 人, example: "3", constraints: {required: true, minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "2", constraints: {required: true, minimum: "0"}}
      - {name: 意见, title: Comments, type: string, constraints: {maxLength: 200}}
    primaryKey: [项目, 日期]
    row: {title: 项目, amount: 预算, facts: [赞成, 反对]}
  # Did not pass
  未通过:
    title: 未通过的项目
    fields:
      - {name: 项目, title: Item, type: string, example: 院门改造, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 提出, title: Raised by, type: string, example: 一院, constraints: {required: true, maxLength: 200}}
      - {name: 日期, title: Date, type: date, example: "2026-05-16", role: date, constraints: {required: true}}
      - {name: 预算, title: Budget, type: number, unit: 元, step: "0.01", example: "12000.00", constraints: {required: true, minimum: "0"}}
      - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "37", constraints: {required: true, minimum: "1"}}
      - {name: 实到, title: Present, type: integer, unit: 人, example: "34", constraints: {required: true, minimum: "0"}}
      - {name: 赞成, title: For, type: integer, unit: 人, example: "29", constraints: {required: true, minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 人, example: "3", constraints: {required: true, minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "2", constraints: {required: true, minimum: "0"}}
      - {name: 意见, title: Comments, type: string, constraints: {maxLength: 200}}
    primaryKey: [项目, 日期]
    row: {title: 项目, outcome: 意见, amount: 预算, facts: [赞成, 反对]}
disclosure:
  category: community
  question: 议事会批了哪些项目，票够不够？
  layout: document
  cadence: yearly
  applies_to: [community]
  basis: {community: [RC25-32, RC25-34]}
  answers:
    summary:
      say: "议事会通过的项目共 {通过总额}。"
      also:
        - {part: 通过, say: "通过的：{项目:list}。"}
        - {part: 未通过, say: "没有通过的：{项目:list}。"}
      heading: 通过总额
      figure: 通过总额
  laws:
    counts: {rules: [{stated: 通过项目数, part: 通过}, {stated: 未通过项目数, part: 未通过}]}
    part_totals: {rules: [{stated: 通过总额, part: 通过, of: 预算}]}
    shares: {rules: [{part: 通过, votes: 赞成, of: 应到, at_least: 2/3, basis: 议事会章程}]}
    sums: {rules: [{part: 通过, is: 实到, of: [赞成, 反对, 弃权]}, {part: 未通过, is: 实到, of: [赞成, 反对, 弃权]}]}
    limits: {rules: [{part: 通过, less: 实到, more: 应到}, {part: 未通过, less: 实到, more: 应到}]}

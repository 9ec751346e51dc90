# Overview of organisations. Villages, communities, groups, households and population of each town, with
# totals that can be checked.
name: overview
title: 组织概况
description: 各镇的村、社区、小组和户数人口，合计可核对
vocabulary: vocabulary/overview.yaml
fields:
  - {name: 镇, title: Town, type: string, example: 清溪镇, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  - {name: 建制村, title: Villages, type: integer, unit: 个, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 社区, title: Community, type: integer, unit: 个, example: "0", constraints: {required: true, minimum: "0"}}
  - {name: 村（社区）合计, title: "Villages and communities, total", type: integer, unit: 个, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 村民小组, title: Villagers' groups, type: integer, unit: 个, example: "11", constraints: {required: true, minimum: "0"}}
  - {name: 居民小组, title: Residents' groups, type: integer, unit: 个, example: "0", constraints: {required: true, minimum: "0"}}
  - {name: 小组合计, title: "Groups, total", type: integer, unit: 个, example: "11", constraints: {required: true, minimum: "0"}}
  - {name: 户数, title: Number of households, type: integer, unit: 户, example: "486", constraints: {required: true, minimum: "0"}}
  - {name: 常住人口, title: Resident population, type: integer, unit: 人, example: "1361", constraints: {required: true, minimum: "0"}}
  - {name: 面积, title: Area, type: number, unit: 平方公里, step: "0.01", example: "23.60", constraints: {minimum: "0"}}
primaryKey: [镇]
row: {title: 镇, facts: [建制村, 社区, 小组合计, 常住人口]}
disclosure:
  category: affairs
  question: 县里有多少个村、多少个组、多少人？
  layout: statement
  cadence: yearly
  applies_to: [county, township]
  basis: {}
  answers:
    summary:
      time: record
      say: "有建制村 {建制村:sum}，社区 {社区:sum}，小组 {小组合计:sum}，常住人口 {常住人口:sum}。"
  laws:
    sums: {rules: [{is: 村（社区）合计, of: [建制村, 社区]}, {is: 小组合计, of: [村民小组, 居民小组]}]}
    total: {label: 镇, total: 合计, of: [建制村, 社区, 村（社区）合计, 村民小组, 居民小组, 小组合计, 户数, 常住人口, 面积]}

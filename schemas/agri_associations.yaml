# Farmers' associations. Farmers' technical associations, cooperatives and water users' associations:
# registration, members, products and services offered.
name: agri_associations
title: 农业社会组织
description: 农民技术协会、合作社和用水户协会：登记情况、会员、产品和提供的服务
vocabulary: vocabulary/agri_associations.yaml
fields:
  - {name: 组织, title: Organisation, type: string, example: 示范县柑橘种植协会青石分会, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  # 农民技术协会 = Farmers' technical association, 农民专业合作社 = Farmers' cooperative,
  # 农业服务中心 = Agricultural service centre, 用水户协会 = Water users' association, 其他 = Other
  - {name: 类型, title: Type, type: string, example: 农民技术协会, role: category, words: [农民技术协会, 农民专业合作社, 农业服务中心, 用水户协会, 其他], constraints: {required: true}}
  # 民政登记 = Registered with civil affairs, 市场监管登记 = Registered with market regulation,
  # 镇备案 = Filed with the town, 未登记 = Not registered
  - {name: 登记, title: Registration, type: string, example: 镇备案, constraints: {required: true, enum: [民政登记, 市场监管登记, 镇备案, 未登记]}}
  - {name: 统一社会信用代码, title: Unified social credit code, type: string, example: 51999900MA0001018B, constraints: {maxLength: 18}}
  - {name: 产品, title: Products, type: string, example: 柑橘, constraints: {maxLength: 40}}
  - {name: 会员, title: Members, type: integer, unit: 户, example: "86", constraints: {required: true, minimum: "0"}}
  - {name: 本村会员, title: Members from this village, type: integer, unit: 户, example: "31", constraints: {required: true, minimum: "0"}}
  - {name: 服务, title: Services, type: string, example: 统一防治、统一采购农资, constraints: {required: true, maxLength: 100}}
  - {name: 本年活动, title: Activities this year, type: integer, unit: 次, example: "5", constraints: {minimum: "0"}}
primaryKey: [组织]
row: {title: 组织, outcome: 服务, notes: [类型], facts: [会员]}
disclosure:
  category: community
  question: 村里有哪些种养协会和合作社，能帮我做什么？
  layout: register
  cadence: yearly
  applies_to: [village, community, county]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      time: record
      say: "有{组织:list}。"
  laws:
    limits: {rules: [{less: 本村会员, more: 会员}]}
    credit_code: {rules: [{column: 统一社会信用代码, prefixes: ["51", "52", "93"]}]}
    requires: {rules: [{filled: [统一社会信用代码], where: {登记: [民政登记, 市场监管登记]}}]}

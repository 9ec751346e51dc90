# In-term and departure audits. Financial accountability audits during and at the end of a term: how many
# areas were checked, how many problems were found and how many were fixed.
name: audit_result
title: 任期离任审计
description: 任期和离任经济责任审计：查了几方面，发现多少问题，改了多少
vocabulary: vocabulary/audit_result.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 第十一届村民委员会离任审计, role: lead, constraints: {required: true, maxLength: 60}}
  # 任期 = Term, 离任 = Departure
  - {name: 类型, title: Type, type: string, example: 离任, constraints: {required: true, enum: [任期, 离任]}}
  - {name: 对象, title: Applies to, type: string, example: 村委会主任, constraints: {required: true, maxLength: 200}}
  - {name: 审计, title: Audited by, type: string, example: 县农业农村局、镇农经站, constraints: {required: true, maxLength: 200}}
  - {name: 开始日, title: Start date, type: date, example: "2021-04-01", constraints: {required: true}}
  - {name: 截止日, title: End date, type: date, example: "2026-01-31", constraints: {required: true}}
  - {name: 报告日, title: Report date, type: date, example: "2026-03-04", role: date, constraints: {required: true}}
  - {name: 公布日, title: Published, type: date, example: "2026-03-06"}
  - {name: 问题数, title: Problems, type: integer, unit: 个, example: "7", constraints: {required: true, minimum: "0"}}
  - {name: 已整改数, title: Problems put right, type: integer, unit: 个, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 涉及金额, title: Amount involved, type: number, unit: 元, step: "0.01", example: "3860.00", constraints: {required: true, minimum: "0"}}
parts:
  # Matter
  事项:
    title: 审计事项
    fields:
      - {name: 范围, title: Scope, type: string, example: 财务收支, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 发现问题, title: Problems found, type: integer, unit: 个, example: "3", constraints: {required: true, minimum: "0"}}
      - {name: 已整改, title: Put right, type: integer, unit: 个, example: "3", constraints: {required: true, minimum: "0"}}
      - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "2460.00", constraints: {required: true, minimum: "0"}}
      - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 200}}
    primaryKey: [范围]
    row: {title: 范围, outcome: 说明, facts: [发现问题, 已整改]}
disclosure:
  category: supervision
  question: 干部任期内的账审过没有，有问题改了没有？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-35, VC18-30, VC25-40, VC25-35], community: [RC25-38, RC25-34]}
  answers:
    summary:
      say: "对{对象}的{类型}审计发现问题 {问题数}，已整改 {已整改数}，涉及 {涉及金额}。"
  laws:
    part_totals: {rules: [{stated: 问题数, part: 事项, of: 发现问题}, {stated: 已整改数, part: 事项, of: 已整改}, {stated: 涉及金额, part: 事项, of: 金额}]}
    limits: {rules: [{less: 已整改数, more: 问题数}, {part: 事项, less: 已整改, more: 发现问题}]}
    precedes: {rules: [{column: 公布日, where: {类型: [离任]}, item: election, other: 选举日, other_where: {类型: [换届]}, articles: {village: [VC18-35, VC25-40], community: [RC25-38]}}]}
    ahead: {rules: [{column: 公布日, where: {类型: [离任]}, item: election, other: 选举委员会产生日, until: 选举日, other_where: {类型: [换届]}, articles: {village: [CQ13-37]}}]}
    date_order: {rules: [{dates: [开始日, 截止日, 报告日, 公布日]}]}

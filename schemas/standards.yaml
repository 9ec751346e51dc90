# Standards compliance. An assessment against the standards for a well-run village: how many items each
# village meets, how many it misses, and when the gaps will be fixed.
name: standards
title: 规范化达标
description: 对照规范化建设标准，各村达到几项、差几项、什么时候补上
vocabulary: vocabulary/standards.yaml
fields:
  - {name: 村, title: Village, type: string, example: 青石村, role: lead, constraints: {required: true, maxLength: 40}}
  # 组织健全 = Complete organisation, 制度完善 = Complete rules, 设施完备 = Complete facilities,
  # 村务公开 = Village affairs disclosure, 民主决策 = Democratic decision making, 财务规范 = Proper finances,
  # 印章管理 = Seal management, 档案管理 = File management, 人员配备 = Staffing, 服务规范 = Proper services,
  # 经费保障 = Secured funding, 环境整洁 = Clean environment
  - {name: 标准, title: Standard, type: string, example: 组织健全, role: category, words: [组织健全, 制度完善, 设施完备, 村务公开, 民主决策, 财务规范, 印章管理, 档案管理, 人员配备, 服务规范, 经费保障, 环境整洁], constraints: {required: true}}
  - {name: 应查项, title: Items to check, type: integer, unit: 项, example: "6", constraints: {required: true, minimum: "1"}}
  - {name: 达标项, title: Items met, type: integer, unit: 项, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 未达标项, title: Items not met, type: integer, unit: 项, example: "0", constraints: {required: true, minimum: "0"}}
  - {name: 达标率, title: Share of items met, type: number, unit: "%", step: "0.1", example: "100.0", constraints: {minimum: "0", maximum: "100"}}
  - {name: 评估日, title: Assessment date, type: date, example: "2026-09-16", role: date, constraints: {required: true}}
  - {name: 整改期限, title: Deadline to put right, type: date}
  - {name: 整改完成日, title: Date put right, type: date}
  - {name: 差在哪里, title: What is missing, type: string, role: text, constraints: {maxLength: 200}}
primaryKey: [村, 标准]
row: {title: 标准, outcome: 差在哪里, notes: [村], facts: [应查项, 达标项, 整改完成日]}
disclosure:
  category: supervision
  question: 我们村达标了没有，差在哪里？
  layout: register
  cadence: yearly
  applies_to: [township]
  basis: {}
  answers:
    summary:
      time: record
      having: 未达标项
      say: "评估时没有达标的有 {未达标项:sum}，在{标准:list}方面。"
      none: 评估的各项都达标了。
  laws:
    sums: {rules: [{is: 应查项, of: [达标项, 未达标项]}]}
    date_order: {rules: [{dates: [评估日, 整改期限]}, {dates: [评估日, 整改完成日]}]}
    ratios: {rules: [{is: 达标率, of: 达标项, base: 应查项}]}
    ageing: {rules: [{due: 整改期限, done: 整改完成日}]}

# Registered social organisations. Social organisations registered with county civil affairs: credit code,
# type, certificate validity and last year's inspection result.
name: social_orgs
title: 社会组织登记
description: 在县民政部门登记的社会组织名录：信用代码、类型、证书有效期和上年度检查结论
vocabulary: vocabulary/social_orgs.yaml
fields:
  - {name: 统一社会信用代码, title: Unified social credit code, type: string, example: 51999900MA0001018B, constraints: {required: true, unique: true, maxLength: 18}}
  - {name: 名称, title: Name, type: string, example: 示范县柑橘种植协会, role: lead, constraints: {required: true, maxLength: 60}}
  # 社会团体 = Social association, 民办非企业单位 = Private non-enterprise unit, 基金会 = Foundation
  - {name: 类型, title: Type, type: string, example: 社会团体, role: category, words: [社会团体, 民办非企业单位, 基金会], constraints: {required: true}}
  - {name: 业务主管, title: Supervising body, type: string, example: 县农业农村局, constraints: {maxLength: 40}}
  - {name: 成立登记日, title: Date of first registration, type: date, example: "2016-05-18", role: date, constraints: {required: true}}
  - {name: 证书有效期止, title: Certificate valid until, type: date, example: "2028-05-17"}
  # 正常 = Normal, 注销 = Deregistered, 撤销 = Dissolved
  - {name: 状态, title: Status, type: string, example: 正常, role: stage, constraints: {required: true, enum: [正常, 注销, 撤销]}}
  # 合格 = Passed, 基本合格 = Basically passed, 不合格 = Failed, 未参加 = Did not take part,
  # 免检 = Exempt from inspection
  - {name: 年检, title: Annual inspection, type: string, example: 合格, constraints: {required: true, enum: [合格, 基本合格, 不合格, 未参加, 免检]}}
primaryKey: [统一社会信用代码]
row: {title: 名称, notes: [类型, 状态], facts: [年检]}
disclosure:
  category: community
  question: 县里有哪些正规登记的社会组织，年检合格吗？
  layout: register
  cadence: yearly
  applies_to: [county]
  basis: {}
  answers:
    summary:
      time: record
      counts: 家
      where: {状态: [正常]}
      say: "状态正常的社会组织，年检{年检:tally}。"
  laws:
    credit_code: {rules: [{column: 统一社会信用代码, prefixes: ["51", "52", "53"]}]}
    date_order: {rules: [{dates: [成立登记日, 证书有效期止]}]}
    ageing: {rules: [{due: 证书有效期止, where: {状态: [正常]}}]}
    repeated: {rules: [{columns: [名称]}]}

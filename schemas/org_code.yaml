# Unified social credit code. Changes over time to the villagers' (residents') committee's unified social
# credit code, legal representative and certificate.
name: org_code
title: 统一社会信用代码
description: 村（居）民委员会的统一社会信用代码、法定代表人和证书的历次变更
vocabulary: vocabulary/org_code.yaml
fields:
  - {name: 发证日, title: Date of issue, type: date, example: "2026-05-12", role: date, constraints: {required: true}}
  - {name: 名称, title: Name, type: string, example: 示范县清溪镇青石村村民委员会, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 统一社会信用代码, title: Unified social credit code, type: string, example: 54999901MF1000015G, constraints: {required: true, pattern: "[0-9A-Z]{18}"}}
  - {name: 法定代表人, title: Legal representative, type: string, example: 甲某某, constraints: {required: true, maxLength: 20}}
  # 首次赋码 = Code first given, 换届变更 = Change after term election, 补选变更 = Change after by-election,
  # 地址变更 = Change of address, 区划变更 = Change of administrative division, 到期换证 = Renewal on expiry
  - {name: 事由, title: Cause, type: string, example: 换届变更, role: category, words: [首次赋码, 换届变更, 补选变更, 地址变更, 区划变更, 到期换证], constraints: {required: true}}
  - {name: 发证机关, title: Issued by authority, type: string, example: 示范县民政局, constraints: {required: true, maxLength: 40}}
  - {name: 有效期止, title: Valid until, type: date, example: "2031-05-11"}
  # 有效 = Valid, 已换发 = Replaced
  - {name: 状态, title: Status, type: string, example: 有效, constraints: {enum: [有效, 已换发]}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
primaryKey: [发证日, 统一社会信用代码]
row: {title: 名称, outcome: 统一社会信用代码, notes: [发证日, 事由], facts: [法定代表人], state: 状态, done: [有效]}
disclosure:
  category: affairs
  question: 村委会的证是真的吗，法定代表人换了没有？
  layout: register
  cadence: standing
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-13, VC25-35], community: [RC25-34]}
  in_force: {to: 有效期止, ended: {状态: [已换发]}}
  answers:
    summary:
      question: 统一社会信用代码是多少？
      say: "统一社会信用代码是 {统一社会信用代码:latest}。"
      also:
        - {say: "{名称:latest}最近一次发证是{发证日:latest}。"}
  laws:
    credit_code: {rules: [{column: 统一社会信用代码, prefixes: ["54", "55"]}]}
    date_order: {rules: [{dates: [发证日, 有效期止]}]}
    ageing: {rules: [{due: 有效期止, where: {状态: [有效]}}]}
    reference:
      rules:
        - {column: 法定代表人, where: {状态: [有效]}, item: roster, other_part: 名单, other_where: {组织: [村民委员会, 居民委员会], 职务: [主任]}, to: 姓名}

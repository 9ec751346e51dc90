# Policy documents. Policy documents on village (residents') affairs: document number, who issued it, what it
# says and whether it is still in force.
name: policy_library
title: 政策文件库
description: 现行的村（居）务政策文件：文号、谁发的、说什么、还管不管用
vocabulary: vocabulary/policy_library.yaml
fields:
  - {name: 文号, title: Document number, type: string, example: 示范县农补〔2026〕1 号, constraints: {required: true, unique: true, pattern: "[^〔〕 ]{2,20}〔[12][0-9]{3}〕 ?[1-9][0-9]{0,3} ?号"}}
  - {name: 标题, title: Title, type: string, example: 关于发放 2026 年耕地地力保护补贴的通知, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 发文机关, title: Issuing authority, type: string, example: 示范县农业农村局, constraints: {required: true, maxLength: 60}}
  - {name: 成文日, title: Date of document, type: date, example: "2026-01-28", constraints: {required: true}}
  - {name: 施行日, title: Effective date, type: date, example: "2026-02-01", role: date, constraints: {required: true}}
  - {name: 失效日, title: Date it lapsed, type: date}
  # 有效 = Valid, 已修改 = Amended, 已废止 = Repealed
  - {name: 状态, title: Status, type: string, example: 有效, role: category, constraints: {required: true, enum: [有效, 已修改, 已废止]}}
  - {name: 说的是什么, title: What it says, type: string, example: 每亩 110 元，按实际耕种面积发, role: text, constraints: {required: true, maxLength: 400}}
  - {name: 在哪里看全文, title: Where to read it in full, type: string, example: 县政府网站政策文件栏, constraints: {maxLength: 200}}
primaryKey: [文号]
row: {title: 标题, outcome: 说的是什么, notes: [文号], state: 状态, done: [有效]}
disclosure:
  category: affairs
  question: 这事是哪份文件规定的，现在还管用吗？
  layout: register
  cadence: yearly
  applies_to: [county, township]
  basis: {}
  answers:
    summary:
      time: record
      counts: 项
      say: "表里的文件，{状态:tally}。"
      also:
        - {where: {状态: [已废止]}, say: "已废止的：{标题:list}。"}
  laws:
    date_order: {rules: [{dates: [成文日, 施行日, 失效日]}]}
    requires: {rules: [{filled: [失效日], where: {状态: [已废止]}}]}
    ageing: {rules: [{due: 失效日, where: {状态: [有效]}}]}

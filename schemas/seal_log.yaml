# Seal register. Each use of the official seal: for what, who approved it and who keeps the seal; applicants
# are not listed.
name: seal_log
title: 用印登记
description: 公章每次用在哪里，谁批准、谁保管；申请人不列
vocabulary: vocabulary/seal_log.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 用印日, title: Date of use, type: date, example: "2026-07-08", role: date, constraints: {required: true}}
  - {name: 用印内容, title: What was sealed, type: string, example: 三组蓄水池清淤租泵协议, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 名录事项, title: Entry in the list, type: string, example: 集体合同和招租协议, role: category, constraints: {maxLength: 40}}
  # 是 = Yes, 否 = No
  - {name: 重大事项, title: Major matter, type: string, example: 是, constraints: {enum: [是, 否]}}
  - {name: 份数, title: Copies, type: integer, unit: 份, example: "4", constraints: {required: true, minimum: "1"}}
  - {name: 批准人, title: Approving person, type: string, example: 村委会主任, constraints: {required: true, maxLength: 40}}
  - {name: 经办人, title: Handled by, type: string, example: 文书, constraints: {required: true, maxLength: 40}}
  - {name: 保管人, title: Keeper, type: string, example: 村务监督委员会主任, constraints: {maxLength: 40}}
  - {name: 会议决议, title: Meeting resolution, type: string, example: 2026-06-26 村民代表会议, constraints: {maxLength: 60}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 200}}
primaryKey: [编号]
row: {title: 用印内容, notes: [用印日], facts: [批准人]}
disclosure:
  category: supervision
  question: 村里的公章盖了什么，谁批的？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      top: 用印日
      rows: each
      say: "最近一次盖章的是「{用印内容:brief}」，由{批准人}批准。"
  laws:
    distinct: {rules: [{columns: [批准人, 保管人]}]}
    requires: {rules: [{filled: [会议决议], where: {重大事项: [是]}}]}
    reference: {rules: [{column: 名录事项, item: directories, other_part: 用印, to: 事项}]}
    continuous: {rules: [{column: 编号}]}
    ascending: {rules: [{column: 用印日}]}
    in_period: {rules: [{dates: [用印日]}]}

# Boundary and name changes. Villages (communities) and groups that were created, dissolved or redrawn: their
# old and new names, and whether residents agreed.
name: boundary
title: 建制调整
description: 村（社区）和小组的设立、撤销和范围调整：原来叫什么，现在叫什么，群众同意没有
vocabulary: vocabulary/boundary.yaml
fields:
  - {name: 批准日, title: Approval date, type: date, example: "2022-11-18", role: date, constraints: {required: true}}
  # 设立 = Set up, 撤销 = Dissolved, 合并 = Merged, 范围调整 = Area changed, 代码变更 = Code changed,
  # 小组合并 = Groups merged, 小组设立 = Group set up, 更名 = Renamed
  - {name: 类型, title: Type, type: string, example: 小组合并, role: category, constraints: {required: true, enum: [设立, 撤销, 合并, 范围调整, 代码变更, 小组合并, 小组设立, 更名]}}
  - {name: 原名称, title: Former name, type: string, example: 青石村七组, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 原代码, title: Former code, type: string, constraints: {pattern: "[0-9]{12}"}}
  - {name: 现名称, title: Present name, type: string, example: 青石村六组, constraints: {required: true, maxLength: 200}}
  - {name: 现代码, title: Present code, type: string, constraints: {pattern: "[0-9]{12}"}}
  - {name: 会议同意日, title: Date the meeting agreed, type: date, example: "2022-10-16"}
  - {name: 公告日, title: Announcement date, type: date, example: "2022-11-21"}
  - {name: 批准文号, title: Approval document number, type: string, example: 清溪府发〔2022〕31 号, constraints: {required: true, maxLength: 60}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
primaryKey: [批准日, 原名称]
row: {title: 原名称, outcome: 说明, notes: [批准日], facts: [现名称], state: 类型}
disclosure:
  category: affairs
  question: 我们村什么时候并的，旧代码还算不算数？
  layout: register
  cadence: standing
  applies_to: [township, county]
  basis: {}
  answers:
    summary:
      top: 批准日
      say: "最近一次是{批准日}批准的{类型:list}，涉及{原名称:list}。"
  laws:
    requires: {rules: [{filled: [会议同意日], where: {类型: [设立, 撤销, 合并, 范围调整, 小组合并, 小组设立]}}, {filled: [原代码, 现代码], where: {类型: [代码变更]}}]}
    date_order: {rules: [{dates: [会议同意日, 批准日, 公告日]}]}

name: boundary
title: 建制调整
description: 村（社区）和小组的设立、撤销和范围调整：原来叫什么，现在叫什么，群众同意没有
fields:
  - {name: 批准日, type: date, example: "2022-11-18", role: date, constraints: {required: true}}
  - {name: 类型, type: string, example: 小组合并, role: category, constraints: {required: true, enum: [设立, 撤销, 合并, 范围调整, 代码变更, 小组合并, 小组设立, 更名]}}
  - {name: 原名称, type: string, example: 青石村七组, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 原代码, type: string, constraints: {pattern: "[0-9]{12}"}}
  - {name: 现名称, type: string, example: 青石村六组, constraints: {required: true, maxLength: 200}}
  - {name: 现代码, type: string, constraints: {pattern: "[0-9]{12}"}}
  - {name: 会议同意日, type: date, example: "2022-10-16"}
  - {name: 公告日, type: date, example: "2022-11-21"}
  - {name: 批准文号, type: string, example: 清溪府发〔2022〕31 号, constraints: {required: true, maxLength: 60}}
  - {name: 说明, type: string, constraints: {maxLength: 200}}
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
      asked: [最近一次区划调整是什么时候]
      top: 批准日
      say: "最近一次是{批准日}批准的{类型:list}，涉及{原名称:list}。"
  laws:
    requires: {rules: [{filled: [会议同意日], where: {类型: [设立, 撤销, 合并, 范围调整, 小组合并, 小组设立]}}, {filled: [原代码, 现代码], where: {类型: [代码变更]}}]}
    date_order: {rules: [{dates: [会议同意日, 批准日, 公告日]}]}

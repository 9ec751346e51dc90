# Agency services list. Public services and government services the village (community) provides on behalf of
# others: who delegated them, on what basis, and how much funding came with them.
name: agency_list
title: 代办事项清单
description: 村（社区）承接的公共服务和代办政务服务事项：谁委托、依据什么、配多少经费
vocabulary: vocabulary/agency_list.yaml
fields:
  - {name: 序号, title: Number, type: integer, example: "1", role: number, constraints: {required: true, unique: true, minimum: "1"}}
  - {name: 事项, title: Matter, type: string, example: 养老保险待遇资格认证代办, role: lead, constraints: {required: true, maxLength: 60}}
  # 公共服务 = Public service, 代办政务服务 = Government service handled on behalf
  - {name: 类别, title: Category, type: string, example: 代办政务服务, role: category, words: [公共服务, 代办政务服务], constraints: {required: true}}
  - {name: 委托部门, title: Entrusting department, type: string, example: 县人力社保局, constraints: {required: true}}
  - {name: 依据, title: Basis, type: string, example: 示范县人社〔2026〕3 号, constraints: {required: true, maxLength: 60}}
  - {name: 工作经费, title: Working funds, type: number, unit: 元, step: "0.01", example: "3000.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 准入日, title: Admission date, type: date, example: "2026-01-15", role: date, constraints: {required: true}}
  - {name: 施行日, title: Effective date, type: date, example: "2026-02-01", constraints: {required: true}}
  - {name: 截止日, title: End date, type: date, example: "2026-12-31"}
primaryKey: [序号]
row: {title: 事项, amount: 工作经费, notes: [委托部门]}
disclosure:
  category: services
  question: 村里替哪些部门办事，给经费没有？
  layout: register
  cadence: yearly
  applies_to: [township]
  basis: {}
  in_force: {from: 施行日, to: 截止日}
  answers:
    summary:
      time: record
      say: "替{委托部门:list}办事，工作经费合计 {工作经费:sum}。"
      also:
        - {where: {工作经费: ["0"]}, say: "没有经费的：{事项:list}。"}
  laws:
    date_order: {rules: [{dates: [准入日, 施行日, 截止日]}]}
    continuous: {rules: [{column: 序号}]}
    requires: {rules: [{above_zero: [工作经费], basis: 委托办理的事项由委托部门承担经费}]}

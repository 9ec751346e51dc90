# Fees cut for businesses. How much associations, chambers of commerce and other bodies cut their fees, how
# many businesses benefited and how much they saved, with a total in the last row.
name: fee_reduction
title: 涉企收费减免
description: 协会商会等单位的收费项目降了多少、惠及多少家、一共减免多少，末行合计
vocabulary: vocabulary/fee_reduction.yaml
fields:
  - {name: 行次, title: Line, type: integer, example: "1", role: number, constraints: {required: true, unique: true, minimum: "1"}}
  - {name: 单位, title: Unit, type: string, example: 示范县商户联合会, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 收费项目, title: Fee, type: string, example: 会费, constraints: {maxLength: 60}}
  - {name: 原标准, title: Old standard, type: number, unit: 元, step: "0.01", example: "600.00", constraints: {minimum: "0"}}
  - {name: 现标准, title: New standard, type: number, unit: 元, step: "0.01", example: "300.00", constraints: {minimum: "0"}}
  - {name: 每家少收, title: Cut per business, type: number, unit: 元, step: "0.01", example: "300.00", role: standard, constraints: {minimum: "0"}}
  - {name: 企业, title: Businesses, type: integer, unit: 家, example: "128", role: quantity, constraints: {required: true, minimum: "0"}}
  - {name: 减免金额, title: Amount saved, type: number, unit: 元, step: "0.01", example: "38400.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 施行日, title: Effective date, type: date, example: "2025-04-01", role: date}
primaryKey: [行次]
row: {title: 单位, outcome: 收费项目, amount: 减免金额, facts: [每家少收, 企业]}
disclosure:
  category: services
  question: 哪些协会少收了费，每家少多少，一共减了多少？
  layout: statement
  cadence: yearly
  applies_to: [county]
  basis: {}
  in_force: {from: 施行日}
  answers:
    summary:
      say: "涉企收费共减免 {减免金额:sum}。"
      heading: 减免金额
      figure: "减免金额:sum"
  laws:
    sums: {rules: [{is: 每家少收, of: [原标准], less: [现标准]}]}
    product: {of: [每家少收, 企业], is: 减免金额}
    total: {label: 单位, total: 合计, of: [企业, 减免金额]}

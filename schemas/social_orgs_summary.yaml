# Social organisation statistics. Registered social organisations across the county by type: number at start
# of year, changes, and number at end of year.
name: social_orgs_summary
title: 社会组织统计
description: 全县登记的社会组织按类型的年初数、增减和年末数
vocabulary: vocabulary/social_orgs_summary.yaml
fields:
  - {name: 类型, title: Type, type: string, example: 社会团体, role: lead, constraints: {required: true, unique: true, maxLength: 20}}
  - {name: 年初, title: Start of year, type: integer, unit: 家, example: "5", constraints: {required: true, minimum: "0"}}
  - {name: 新登记, title: Newly registered, type: integer, unit: 家, example: "1", constraints: {minimum: "0"}}
  - {name: 注销, title: Deregistered, type: integer, unit: 家, example: "0", constraints: {minimum: "0"}}
  - {name: 年末, title: End of year, type: integer, unit: 家, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 100}}
primaryKey: [类型]
row: {title: 类型, amount: 年末, facts: [新登记, 注销]}
disclosure:
  category: community
  question: 一年里社会组织多了几家，少了几家？
  layout: register
  cadence: yearly
  applies_to: [county]
  basis: {}
  answers:
    summary:
      time: record
      say: "社会组织年初 {年初:sum}，年末 {年末:sum}。"
      also:
        - {say: "新登记 {新登记:sum}，注销 {注销:sum}。"}
  laws:
    sums: {rules: [{is: 年末, of: [年初, 新登记], less: [注销]}]}
    total: {label: 类型, total: 合计, of: [年初, 新登记, 注销, 年末]}

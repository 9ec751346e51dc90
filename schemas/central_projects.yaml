# Centrally funded projects. Social organisations' projects supported by central government: central funds,
# matching funds, how much was used and who benefited.
name: central_projects
title: 中央财政项目
description: 中央财政支持社会组织的项目：中央资金、配套资金、用了多少、谁受益
vocabulary: vocabulary/central_projects.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: Z01, constraints: {required: true, unique: true}}
  - {name: 项目, title: Item, type: string, example: 山区老人助浴示范项目, role: lead, constraints: {required: true, maxLength: 60}}
  # 发展示范 = Development demonstration, 社会服务试点 = Social service pilot,
  # 社会工作服务示范 = Social work service demonstration, 人员培训示范 = Staff training demonstration
  - {name: 类别, title: Category, type: string, example: 社会服务试点, role: category, words: [发展示范, 社会服务试点, 社会工作服务示范, 人员培训示范], constraints: {required: true}}
  - {name: 执行单位, title: Carried out by, type: string, example: 示范县溪畔养老服务中心, constraints: {required: true, maxLength: 60}}
  - {name: 统一社会信用代码, title: Unified social credit code, type: string, example: 52999900MA00010856, constraints: {required: true, pattern: "[0-9A-Z]{18}"}}
  - {name: 总资金, title: Total funds, type: number, unit: 元, step: "0.01", example: "400000.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 中央资金, title: Central funds, type: number, unit: 元, step: "0.01", example: "300000.00", constraints: {required: true, minimum: "0"}}
  - {name: 配套资金, title: Matching funds, type: number, unit: 元, step: "0.01", example: "100000.00", constraints: {required: true, minimum: "0"}}
  - {name: 已使用, title: Used so far, type: number, unit: 元, step: "0.01", example: "260000.00", constraints: {required: true, minimum: "0"}}
  - {name: 受益人数, title: People who benefited, type: integer, unit: 人, example: "520", constraints: {required: true, minimum: "0"}}
  - {name: 开始日, title: Start date, type: date, example: "2026-03-01", constraints: {required: true}}
  - {name: 结束日, title: Finish date, type: date, example: "2026-12-31", constraints: {required: true}}
  - {name: 进展, title: Progress, type: string, constraints: {maxLength: 200}}
primaryKey: [编号]
row: {title: 项目, outcome: 进展, facts: [总资金, 已使用, 受益人数]}
disclosure:
  category: projects
  question: 中央拨的钱在县里做了什么，多少人受益？
  layout: project
  cadence: yearly
  applies_to: [county]
  basis: {}
  in_force: {from: 开始日}
  answers:
    summary:
      time: to_date
      say: "中央财政项目总资金 {总资金:sum}。"
      also:
        - {say: "总资金里中央资金 {中央资金:sum}。"}
        - {say: "已使用 {已使用:sum}。"}
        - {say: "用在{项目:list}。"}
      heading: 总资金
      figure: "总资金:sum"
  laws:
    sums: {rules: [{is: 总资金, of: [中央资金, 配套资金]}]}
    date_order: {rules: [{dates: [开始日, 结束日]}]}
    credit_code: {rules: [{column: 统一社会信用代码, prefixes: ["51", "52", "53"]}]}
    budget: {rules: [{plan: 总资金, actual: 已使用}]}
    reference: {rules: [{column: 统一社会信用代码, item: social_orgs, to: 统一社会信用代码}]}

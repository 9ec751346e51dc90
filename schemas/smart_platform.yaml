# Smart platform. Modules of the smart community platform, what data they collect and how long it is kept,
# with contract amount and payments.
name: smart_platform
title: 智慧平台
description: 智慧社区平台的模块、采集哪些数据、保存多久，合同金额和付款
vocabulary: vocabulary/smart_platform.yaml
fields:
  - {name: 序号, title: Number, type: integer, example: "1", role: number, constraints: {required: true, unique: true, minimum: "1"}}
  - {name: 模块, title: Module, type: string, example: 村务公开屏, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 用途, title: Purpose, type: string, example: 在便民服务站查看公开内容, constraints: {required: true, maxLength: 100}}
  - {name: 采集数据, title: Data collected, type: string, example: 不采集个人信息, constraints: {required: true, maxLength: 100}}
  - {name: 保存期限, title: Kept for, type: string, example: 不保存, constraints: {required: true}}
  - {name: 承建, title: Built by, type: string, example: 示范县数据服务公司, constraints: {required: true}}
  - {name: 合同金额, title: Contract amount, type: number, unit: 元, step: "0.01", example: "48000.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 已付, title: Paid so far, type: number, unit: 元, step: "0.01", example: "30000.00", constraints: {required: true, minimum: "0"}}
  - {name: 未付, title: Not yet paid, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {required: true}}
  - {name: 签约日, title: Date contract was signed, type: date, example: "2025-11-20", role: date}
  - {name: 到期日, title: Expiry date, type: date, example: "2028-11-19"}
primaryKey: [序号]
row: {title: 模块, outcome: 用途, amount: 合同金额, facts: [采集数据]}
disclosure:
  category: services
  question: 平台收集我的什么信息，花了多少钱？
  layout: register
  cadence: yearly
  applies_to: [township, county]
  basis: {}
  in_force: {to: 到期日}
  answers:
    summary:
      time: to_date
      say: "平台的合同金额 {合同金额:sum}，已付 {已付:sum}，未付 {未付:sum}。"
      heading: 合同金额
      figure: "合同金额:sum"
      lines: {title: 收集什么信息, by: 模块, note: "{采集数据:list}"}
  laws:
    sums: {rules: [{is: 未付, of: [合同金额], less: [已付]}]}
    date_order: {rules: [{dates: [签约日, 到期日]}]}
    budget: {rules: [{plan: 合同金额, actual: 已付}]}

# Government-purchased services. Services that the government buys from social organisations and other bodies:
# the contract amount, amount paid and inspection result.
name: purchase
title: 政府购买服务
description: 政府花钱请社会组织和单位做的服务：合同多少、付了多少、验收怎样
vocabulary: vocabulary/purchase.yaml
fieldsMatch: superset
fields:
  - {name: 编号, title: Reference, type: string, example: G01, constraints: {required: true, unique: true}}
  - {name: 项目, title: Item, type: string, example: 居家养老上门服务, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 购买单位, title: Purchased by, type: string, example: 县民政局, constraints: {required: true, maxLength: 60}}
  - {name: 承接单位, title: Provided by, type: string, example: 示范县溪畔养老服务中心, constraints: {required: true, maxLength: 60}}
  # 社会组织 = Social organisation, 企业 = Businesses, 事业单位 = Public institution
  - {name: 承接类型, title: Type of provider, type: string, example: 社会组织, constraints: {enum: [社会组织, 企业, 事业单位]}}
  - {name: 统一社会信用代码, title: Unified social credit code, type: string, example: 52999900MA00010856, constraints: {required: true, pattern: "[0-9A-Z]{18}"}}
  # 公开招标 = Open tender, 竞争性磋商 = Competitive negotiation, 询价 = Request for quotes,
  # 单一来源 = Single source, 其他 = Other
  - {name: 购买方式, title: Way of purchasing, type: string, example: 公开招标, role: category, words: [公开招标, 竞争性磋商, 询价, 单一来源, 其他], constraints: {required: true}}
  - {name: 合同金额, title: Contract amount, type: number, unit: 元, step: "0.01", example: "180000.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 已付, title: Paid so far, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {required: true, minimum: "0"}}
  - {name: 未付, title: Not yet paid, type: number, unit: 元, step: "0.01", example: "54000.00", constraints: {required: true}}
  - {name: 开始日, title: Start date, type: date, example: "2026-01-01", constraints: {required: true}}
  - {name: 结束日, title: Finish date, type: date, example: "2026-12-31", constraints: {required: true}}
  - {name: 服务指标, title: Service targets, type: string, example: 上门 3600 人次, constraints: {required: true, maxLength: 60}}
  # 未验收 = Not yet accepted, 期中合格 = Passed mid-term, 合格 = Passed, 不合格 = Failed,
  # 整改中 = Being put right
  - {name: 验收, title: Acceptance, type: string, example: 期中合格, constraints: {required: true, enum: [未验收, 期中合格, 合格, 不合格, 整改中]}}
  - {name: 票据, title: Attached receipts, type: string, role: receipts, optional: true, description: 票据的照片或 PDF，每张一句说明和一个指纹}
primaryKey: [编号]
row: {title: 项目, outcome: 承接单位, amount: 合同金额, facts: [已付], state: 验收, unfinished: [未验收, 整改中], done: [合格, 期中合格]}
disclosure:
  category: services
  question: 政府花钱请谁做服务，做得怎么样？
  layout: register
  cadence: yearly
  applies_to: [township, county]
  basis: {}
  in_force: {from: 开始日}
  answers:
    summary:
      counts: 项
      time: to_date
      say: "购买服务的合同金额 {合同金额:sum}，已付 {已付:sum}，未付 {未付:sum}。"
      also:
        - {say: "请的是{承接单位:list}。"}
        - {say: "{验收:tally}。"}
      heading: 合同金额
      figure: "合同金额:sum"
  laws:
    sums: {rules: [{is: 未付, of: [合同金额], less: [已付]}]}
    date_order: {rules: [{dates: [开始日, 结束日]}]}
    credit_code: {rules: [{column: 统一社会信用代码}]}
    budget: {rules: [{plan: 合同金额, actual: 已付}]}
    reference: {rules: [{column: 统一社会信用代码, item: social_orgs, to: 统一社会信用代码, where: {承接类型: [社会组织]}}]}
    ageing: {rules: [{due: 结束日, where: {验收: [未验收, 期中合格, 整改中]}}]}

name: subsidy_totals
title: 补贴分项汇总
description: 每种补贴发给多少户、多少人，一共多少钱；不写姓名
fields:
  - {name: 序号, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 补贴项目, type: string, example: 耕地地力保护补贴, role: lead, aliases: [补贴名称, 项目, 项目名称, 名称, 补贴, 补贴类型, 补贴种类, 补贴类别, 类别, 类型, 补助项目, 补助名称, 资金名称, 资金项目, 补贴项目名称, 政策名称, scheme, scheme name, subsidy, subsidy name, subsidy type, program, programme, item, type, category], constraints: {required: true, maxLength: 60}}
  - {name: 组, type: string, optional: true, example: 一组, role: group, aliases: [组别, 村民小组, 小组, group]}
  - {name: 户数, type: integer, unit: 户, optional: true, example: "286", aliases: [受益户数, 享受户数, 发放户数, 补贴户数, 补助户数, 涉及户数, 领取户数, 保障户数, 农户数, 受益农户数, 总户数, households, number of households, household count], constraints: {minimum: "0"}}
  - {name: 人数, type: integer, unit: 人, optional: true, example: "412", aliases: [受益人数, 享受人数, 发放人数, 补贴人数, 补助人数, 涉及人数, 领取人数, 保障人数, 总人数, persons, people, number of people], constraints: {minimum: "0"}}
  - {name: 对象数, type: integer, optional: true, role: count, example: "286", description: 不分户和人的个数, aliases: [户数/人数, 人数/户数, 户数(人数), 人数(户数), 户(人)数, 人(户)数, 受益户(人)数, 人次, 发放人次, recipients, beneficiaries, number of recipients, recipient count], constraints: {minimum: "0"}}
  - {name: 面积, type: number, unit: 亩, optional: true, example: "1385.5", aliases: [补贴面积, 总面积, 种植面积, 亩数, area, area mu], constraints: {minimum: "0"}}
  - {name: 标准, type: string, optional: true, example: 110元/亩, aliases: [补贴标准, 补助标准, 发放标准, rate, standard], constraints: {maxLength: 60}}
  - {name: 金额, type: number, unit: 元, step: "0.01", example: "152405.00", role: amount, aliases: [补贴金额, 发放金额, 补助金额, 实发金额, 总金额, 合计金额, 金额合计, 总额, 发放总额, 补贴总额, 资金总额, 发放总金额, 补贴总金额, 补贴资金, amount, amount yuan, total, total amount, total paid], constraints: {required: true, minimum: "0"}}
  - {name: 发放时间, type: string, optional: true, example: 2026年6月, aliases: [发放日期, 发放月份, 到账时间, 兑付时间, 日期, 时间, date, paid on, payment date, date paid], constraints: {maxLength: 40}}
  - {name: 发放方式, type: string, optional: true, example: 一卡通, aliases: [发放渠道, 兑付方式, method, payment method], constraints: {maxLength: 40}}
  - {name: 资金来源, type: string, optional: true, example: 中央财政, aliases: [来源, source, funding source], constraints: {maxLength: 40}}
  - {name: 主管部门, type: string, optional: true, example: 县农业农村局, aliases: [发放单位, 发放部门, agency, department], constraints: {maxLength: 40}}
  - {name: 备注, type: string, optional: true, aliases: [说明, note, notes, remarks], constraints: {maxLength: 200}}
glossary:
  序号: ["no", number]
  元: [yuan, cny, rmb, ¥]
  万元: [10k yuan, 10000 yuan, "10,000 yuan"]
  亩: [mu]
  合计: [total, totals, grand total]
primaryKey: [序号]
disclosure:
  category: welfare
  question: 各项补贴发给多少户，一共多少钱？
  layout: register
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      asked: [各项补贴一共多少钱]
      say: "表上的补贴合计 {金额:sum}。"
      heading: 补贴合计
      figure: "金额:sum"
      lines: {title: 补贴项目, by: 补贴项目, figure: "金额:sum"}

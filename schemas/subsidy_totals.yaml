name: subsidy_totals
title: 补贴分项汇总
description: 每种补贴发给多少户、多少人，一共多少钱；不写姓名
fields:
  - {name: 序号, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 补贴项目, type: string, example: 耕地地力保护补贴, role: lead, aliases: [项目, 名称, 补贴, 类别, 类型, scheme, subsidy, program, programme, item, type, category, 种类, 政策, grant], fillers: [惠农, 补贴, 补助, 资金, 政策, 名称, subsidy, name, of], constraints: {required: true, maxLength: 60}}
  - {name: 组, type: string, optional: true, example: 一组, role: group, aliases: [组别, 村民小组, 小组, group]}
  - {name: 户数, type: integer, unit: 户, optional: true, example: "286", aliases: [农户数, 受益农户(户), households, household count, families], fillers: [补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 受益, 享受, 涉及, 惠及, 覆盖, 领取, 保障, total, number of, no of, num, count, paid, covered, benefiting, beneficiary, recipient], constraints: {minimum: "0"}}
  - {name: 人数, type: integer, unit: 人, optional: true, example: "412", aliases: [persons, people, 人口], fillers: [补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 受益, 享受, 涉及, 惠及, 覆盖, 领取, 保障, total, number of, no of, num, count, paid, covered, benefiting, beneficiary, recipient], constraints: {minimum: "0"}}
  - {name: 对象数, type: integer, optional: true, role: count, example: "286", description: 不分户和人的个数, aliases: [户数/人数, 人数/户数, 户数(人数), 人数(户数), 户(人)数, 人(户)数, 人次, recipients, beneficiaries, recipient count, farmers], fillers: [补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 受益, total, number of, no of, num, count, paid], constraints: {minimum: "0"}}
  - {name: 面积, type: number, unit: 亩, optional: true, example: "1385.5", aliases: [亩数, area, area mu], fillers: [补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 种植, 核定, total, planted, covered], constraints: {minimum: "0"}}
  - {name: 标准, type: string, optional: true, example: 110元/亩, aliases: [rate, standard], fillers: [补贴, 补助, 奖补, 发放, subsidy, payment, unit], constraints: {maxLength: 60}}
  - {name: 金额, type: number, unit: 元, step: "0.01", example: "152405.00", role: amount, aliases: [合计, 总额, amount, amount yuan, total, 资金, 发放额, 补贴额, disbursed], fillers: [补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 实发, 已, 拨付, 资金, total, subsidy, grant, paid, out, disbursed], constraints: {required: true, minimum: "0"}}
  - {name: 发放时间, type: string, optional: true, example: 2026年6月, aliases: [日期, 时间, date, paid on, 月份], fillers: [发放, 到账, 兑付, 拨付, 打卡, payment, paid, disbursement, of], constraints: {maxLength: 40}}
  - {name: 发放方式, type: string, optional: true, example: 一卡通, aliases: [发放渠道, 兑付方式, method, payment method], constraints: {maxLength: 40}}
  - {name: 资金来源, type: string, optional: true, example: 中央财政, aliases: [来源, source, funding source], constraints: {maxLength: 40}}
  - {name: 主管部门, type: string, optional: true, example: 县农业农村局, aliases: [发放单位, 发放部门, agency, department], constraints: {maxLength: 40}}
  - {name: 备注, type: string, optional: true, aliases: [说明, note, notes, remarks], constraints: {maxLength: 200}}
glossary:
  序号: ["no", number]
  元: [yuan, cny, rmb, ¥]
  万元: [10k yuan, 10000 yuan, "10,000 yuan"]
  亩: [mu]
  元/亩: [yuan/mu, cny/mu, rmb/mu, yuan per mu]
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

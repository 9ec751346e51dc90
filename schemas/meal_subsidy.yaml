# Meal subsidy. Monthly totals of meal subsidies for older people: the number of meals, rate and amount, with
# no names.
name: meal_subsidy
title: 助餐补贴
description: 老人就餐补贴按月汇总：就餐人次、标准和金额；只有总数，没有姓名
vocabulary: vocabulary/meal_subsidy.yaml
fields:
  - {name: 行次, title: Line, type: integer, example: "1", role: number, constraints: {required: true, unique: true, minimum: "1"}}
  - {name: 月份, title: Month, type: string, example: "2026-03", constraints: {required: true, pattern: "[0-9]{4}-[01][0-9]"}}
  - {name: 项目, title: Item, type: string, example: 70 岁以上老人就餐补贴, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 供餐点, title: Meal site, type: string, example: 河心社区食堂, role: entity, constraints: {required: true}}
  - {name: 符合人数, title: People eligible, type: integer, unit: 人, example: "64", constraints: {minimum: "0"}}
  - {name: 数量, title: Quantity, type: integer, example: "1180", role: quantity, constraints: {required: true, minimum: "0"}}
  # 人次 = Attendances, 人 = People
  - {name: 单位, title: Unit, type: string, example: 人次, role: measure, constraints: {required: true, enum: [人次, 人]}}
  - {name: 标准, title: Standard, type: number, unit: 元, step: "0.01", example: "2.00", role: standard, constraints: {required: true, minimum: "0"}}
  - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "2360.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 60}}
primaryKey: [行次]
row: {title: 项目, amount: 金额, notes: [月份, 数量, 标准]}
disclosure:
  category: welfare
  question: 老人吃饭补了多少人次，每餐补多少，一共多少钱？
  layout: list
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      say: "助餐补贴合计 {金额:sum}。"
      also:
        - {where: {单位: [人次]}, say: "标准是每{单位} {标准:list}。"}
        - {where: {单位: [人次]}, say: "共 {数量:sum}。"}
      heading: 助餐补贴合计
      figure: "金额:sum"
  laws:
    product: {of: [数量, 标准], is: 金额}
    continuous: {rules: [{column: 月份, by: [项目, 供餐点]}]}
    repeated: {rules: [{columns: [项目, 供餐点, 月份]}]}
    budget: {rules: [{plan: 符合人数, actual: 数量, where: {单位: [人]}}]}

# The totals of each subsidy: how many households or people were paid, and how much.
#
# The table is public, so the privacy scan refuses one that names people, or that has no count of households,
# people or recipients. Lists of recipients are described in subsidy.yaml.
#
# This is a Frictionless Table Schema. README.md explains the keys that cunwu adds, and which changes are
# logged as public corrections.

name: subsidy_totals
title: 补贴分项汇总  # Subsidy totals (logged)
description: 每种补贴发给多少户、多少人，一共多少钱；不写姓名
vocabulary: vocabulary/subsidy_totals.yaml  # Other headings and words that cunwu recognises, also in English
fieldsMatch: superset

fields:
  # The row's number in this file. If the column is missing, cunwu numbers the rows.
  - {name: 序号, title: Number, type: string, example: "001",
     constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}

  # The name of the subsidy.
  - {name: 补贴项目, title: Subsidy, type: string, example: 耕地地力保护补贴, role: lead,
     constraints: {required: true, maxLength: 60}}

  # The villagers' group, if the totals are given by group.
  - {name: 组, title: Group, type: string, optional: true, example: 一组, role: group}

  # How many households were paid.
  - {name: 户数, title: Number of households, type: integer, unit: 户, optional: true, example: "286",
     constraints: {minimum: "0"}}

  # How many people were paid.
  - {name: 人数, title: Number of people, type: integer, unit: 人, optional: true, example: "412",
     constraints: {minimum: "0"}}

  # How many were paid, if the table does not distinguish households from people.
  - {name: 对象数, title: Recipients, type: integer, optional: true, role: count, example: "286",
     description: 不分户和人的个数, constraints: {minimum: "0"}}

  # The area of land that was paid for, in mu (亩).
  - {name: 面积, title: Area, type: number, unit: 亩, optional: true, example: "1385.5",
     constraints: {minimum: "0"}}

  # Any other quantity, as text.
  - {name: 数量, title: Quantity, type: string, optional: true, example: 36台, constraints: {maxLength: 60}}

  # The unit of the quantity.
  - {name: 单位, title: Unit, type: string, optional: true, example: 亩, constraints: {maxLength: 60}}

  # How many animals were paid for.
  - {name: 头数, title: Head of livestock, type: integer, unit: 头, optional: true, example: "120",
     constraints: {minimum: "0"}}

  # The rate, as text. It is not compared with the amount.
  - {name: 标准, title: Standard, type: string, optional: true, example: 110元/亩,
     constraints: {maxLength: 60}}

  # The amount that was due, in yuan (元).
  - {name: 应发金额, title: Amount due, type: number, unit: 元, step: "0.01", optional: true,
     example: "152405.00", constraints: {minimum: "0"}}

  # The amount that was paid, in yuan.
  - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "152405.00", role: amount,
     constraints: {required: true, minimum: "0"}}

  # When the money was paid, as text.
  - {name: 发放时间, title: When it is paid, type: string, optional: true, example: 2026年6月,
     constraints: {maxLength: 40}}

  # How the money was paid, such as by bank card.
  - {name: 发放方式, title: How paid, type: string, optional: true, example: 一卡通,
     constraints: {maxLength: 40}}

  # Whose budget the money came from.
  - {name: 资金来源, title: Source of funds, type: string, optional: true, example: 中央财政,
     constraints: {maxLength: 40}}

  # The government department in charge.
  - {name: 主管部门, title: Department in charge, type: string, optional: true, example: 县农业农村局,
     constraints: {maxLength: 40}}

  # The period that the payment is for.
  - {name: 所属期, title: For the period, type: string, optional: true, example: 第二季度,
     constraints: {maxLength: 60}}

  # How many months the payment is for.
  - {name: 月数, title: Months, type: integer, optional: true, example: "3", constraints: {minimum: "0"}}

  # Who is eligible.
  - {name: 发放范围, title: Who is covered, type: string, optional: true, example: 种粮农户,
     constraints: {maxLength: 60}}

  # Which payment this is, if the subsidy is paid in several.
  - {name: 批次, title: Batch, type: string, optional: true, example: 第一批, constraints: {maxLength: 60}}

  # Whether the money has arrived.
  - {name: 发放情况, title: Payment status, type: string, optional: true, example: 已到账,
     constraints: {maxLength: 60}}

  # The official document that establishes the subsidy.
  - {name: 政策依据, title: Policy basis, type: string, optional: true, example: 县农发〔2026〕3号,
     constraints: {maxLength: 60}}

  # When the payment was announced, as text.
  - {name: 公示时间, title: Posted on, type: string, optional: true, example: 2026年6月,
     constraints: {maxLength: 60}}

  # Anything else that villagers should know.
  - {name: 备注, title: Remarks, type: string, optional: true, constraints: {maxLength: 200}}

# The columns that a phone shows before a row is tapped.
row: {title: 补贴项目, amount: 金额, notes: [组, 户数, 人数, 标准]}
primaryKey: [序号]

# How the record is published.
disclosure:
  category: welfare
  # How many households received each subsidy, and how much was paid in total?
  question: 各项补贴发给多少户，一共多少钱？
  layout: register
  cadence: event
  applies_to: [village, community]
  # The articles in law/ that require publication (logged)
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}

  # Sentences that are computed from a record, for its page and for search.
  answers:
    # What do the subsidies in the table add up to?
    summary:
      say: "表上的补贴合计 {金额:sum}。"
      heading: 补贴合计
      figure: "金额:sum"
      lines: {title: 补贴项目, by: 补贴项目, figure: "金额:sum"}

# The county's subsidy rates for one year: who is eligible, for how much, and how to apply.
#
# This is a Frictionless Table Schema. README.md explains the keys that cunwu adds, and which changes are
# logged as public corrections.

name: subsidy_standard
title: 补贴标准  # Subsidy rates (logged)
description: 县里执行的各项补贴：对象、标准和依据文件
vocabulary: vocabulary/subsidy_standard.yaml  # Other headings and words that cunwu recognises, also in English
fieldsMatch: superset

fields:
  # The rate's ID. A subsidy with several rates has a row for each.
  - {name: 编号, title: Reference, type: string, example: B01, constraints: {required: true, unique: true}}

  # The name of the subsidy.
  - {name: 项目, title: Item, type: string, example: 耕地地力保护补贴, role: lead,
     constraints: {required: true}}

  # Who is eligible.
  - {name: 对象, title: Applies to, type: string, example: 承包耕地并实际耕种的农户,
     constraints: {required: true, maxLength: 100}}

  # The rate: the payment for one unit, in yuan (元).
  - {name: 标准, title: Standard, type: number, unit: 元, step: "0.01", finer: true, example: "110.00",
     role: standard, constraints: {required: true, minimum: "0"}}

  # What the rate is paid for.
  # 亩 = Mu, 人 = People, 户 = Households, 月 = Month, 次 = Times
  - {name: 单位, title: Unit, type: string, example: 亩, role: measure,
     constraints: {required: true, enum: [亩, 人, 户, 月, 次]}}

  # The official document that sets the rate.
  - {name: 文件, title: Document, type: string, example: 示范县农补〔2026〕1 号, constraints: {maxLength: 60}}

  # The office that answers questions.
  - {name: 咨询, title: Ask at, type: string, example: 县农业农村局}

  # The lowest eligible age, if the subsidy depends on age.
  - {name: 年龄起, title: From age, type: integer, unit: 周岁, optional: true, example: "80",
     description: 按年龄发的，从多少周岁起；不填就不按年龄算, constraints: {minimum: "0", maximum: "130"}}

  # The highest eligible age, inclusive. Leave it empty if there is none.
  - {name: 年龄止, title: To age, type: integer, unit: 周岁, optional: true, example: "89",
     description: 到多少周岁，含这一岁；没有上限的不填, constraints: {minimum: "0", maximum: "130"}}

  # When the money is paid, as text.
  - {name: 发放时间, title: When it is paid, type: string, optional: true, example: 每年 6 月底前,
     constraints: {maxLength: 60}}

  # Where and how to apply.
  - {name: 怎样申请, title: How to apply, type: string, optional: true, example: 到村便民服务站申请,
     constraints: {maxLength: 120}}

  # The documents that an applicant needs.
  - {name: 带什么, title: What to bring, type: string, optional: true, example: 本人身份证件,
     constraints: {maxLength: 120}}
primaryKey: [编号]

# The columns that a phone shows before a row is tapped.
row: {title: 项目, outcome: 对象, amount: 标准, facts: [发放时间]}

# How the record is published.
disclosure:
  category: welfare
  # What are the county's subsidy rates?
  question: 县里的补贴按什么标准发？
  layout: register
  cadence: yearly
  applies_to: [county]
  basis: {}

  # The columns that the household calculator uses.
  entitlement: {rate: 标准, per: 单位, area: 亩, who: 对象, age_from: 年龄起, age_to: 年龄止, paid: 发放时间, show: [带什么, 怎样申请, 咨询, 文件]}

  # Sentences that are computed from a record, for its page and for search.
  answers:
    all:
      time: record
      say: "县里公布了{项目:list}的标准。"
    pay_days:
      question: 补贴什么时候发？
      time: record
      say: "补贴的发放时间按项目列在下面，没有写明的请问发放部门。"
      lines: {title: 发放时间, by: 项目, also: [{say: "{发放时间}"}]}
    scheme:
      question: "{项目}的标准是多少？"
      each: 项目
      time: record
      rows: one
      say: "{项目}每{单位} {标准}，对象是{对象}。"
      also:
        - {say: "发放时间：{发放时间}。"}
        - {say: "怎样申请：{怎样申请}。"}
        - {say: "要带：{带什么}。"}
        - {say: "可以问{咨询:list}。"}
      heading: "{项目}每{单位}"
      figure: 标准
    graded_scheme:
      question: "{项目}的标准是多少？"
      each: 项目
      time: record
      rows: several
      say: "{项目}按{单位:list}算，各条标准 {标准:smallest}起。"
      also:
        - {rows: each, say: "{对象}：每{单位} {标准}。"}
        - {say: "发放时间：{发放时间}。"}
        - {say: "怎样申请：{怎样申请}。"}
        - {say: "要带：{带什么}。"}
        - {say: "可以问{咨询:list}。"}
      lines: {title: 对象和标准, by: 编号, label: "{对象}", figure: 标准, qualifiers: [{say: "每{单位}"}]}
    from_age:
      question: "{项目}多大岁数能领？"
      each: 项目
      having: 年龄起
      time: record
      say: "{项目}从 {年龄起:smallest}起发，每{单位} {标准:range}。"

  # What is checked, besides the fields' types and constraints.
  laws:
    # The lowest age is not above the highest.
    limits: {rules: [{less: 年龄起, more: 年龄止}]}

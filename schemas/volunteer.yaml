# Volunteer service. Each volunteer activity, with the number of participants and hours served.
name: volunteer
title: 志愿服务
description: 每次志愿活动的内容、参加人数和服务时长
vocabulary: vocabulary/volunteer.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: Z-01, constraints: {required: true, unique: true, pattern: "Z-[0-9]{2,3}"}}
  - {name: 日期, title: Date, type: date, example: "2026-03-05", role: date, constraints: {required: true}}
  - {name: 活动, title: Activities, type: string, example: 学雷锋日义诊义剪, role: lead, constraints: {required: true, maxLength: 60}}
  # 便民服务 = Everyday services, 助老 = Helping the elderly, 助学 = Helping students, 环境 = Environment,
  # 应急 = Emergency, 文化 = Culture, 交通劝导 = Traffic guidance
  - {name: 类别, title: Category, type: string, example: 便民服务, role: category, words: [便民服务, 助老, 助学, 环境, 应急, 文化, 交通劝导], constraints: {required: true}}
  - {name: 组织, title: Organisation, type: string, example: 河心社区志愿服务队, constraints: {required: true}}
  - {name: 人数, title: Number of people, type: integer, unit: 人, example: "12", role: quantity, constraints: {required: true, minimum: "0"}}
  - {name: 人均时长, title: Hours per person, type: number, unit: 小时, step: "0.5", example: "3.0", role: standard, constraints: {required: true, minimum: "0"}}
  - {name: 总时长, title: Total hours, type: number, unit: 小时, step: "0.5", example: "36.0", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 受益, title: People served, type: integer, unit: 人次, example: "85", constraints: {minimum: "0"}}
primaryKey: [编号]
row: {title: 活动, amount: 总时长, notes: [日期, 人数]}
disclosure:
  category: community
  question: 志愿者做了哪些事，去了多少人，一共多少小时？
  layout: list
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      say: "志愿服务共 {总时长:sum}。"
      also:
        - {say: "做的事：{活动:list}。"}
      heading: 志愿服务
      figure: "总时长:sum"
  laws:
    product: {of: [人数, 人均时长], is: 总时长}
    in_period: {rules: [{dates: [日期]}]}
    ascending: {rules: [{column: 日期}]}
    continuous: {rules: [{column: 编号}]}

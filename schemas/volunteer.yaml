name: volunteer
title: 志愿服务
description: 每次志愿活动的内容、参加人数和服务时长
fields:
  - {name: 编号, type: string, example: Z-01, constraints: {required: true, unique: true, pattern: "Z-[0-9]{2,3}"}}
  - {name: 日期, type: date, example: "2026-03-05", role: date, constraints: {required: true}}
  - {name: 活动, type: string, example: 学雷锋日义诊义剪, role: lead, aliases: [活动内容, 活动名称, 服务内容, 服务项目], constraints: {required: true, maxLength: 60}}
  - {name: 类别, type: string, example: 便民服务, role: category, words: [便民服务, 助老, 助学, 环境, 应急, 文化, 交通劝导], constraints: {required: true}}
  - {name: 组织, type: string, example: 河心社区志愿服务队, constraints: {required: true}}
  - {name: 人数, type: integer, unit: 人, example: "12", role: quantity, aliases: [参加人数, 参与人数, 志愿者人数], constraints: {required: true, minimum: "0"}}
  - {name: 人均时长, type: number, unit: 小时, step: "0.5", example: "3.0", role: standard, aliases: [时长, 服务时长, 每人时长], constraints: {required: true, minimum: "0"}}
  - {name: 总时长, type: number, unit: 小时, step: "0.5", example: "36.0", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 受益, type: integer, unit: 人次, example: "85", constraints: {minimum: "0"}}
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
      asked: [志愿者做了哪些事, 志愿服务多少小时]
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

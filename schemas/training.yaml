name: training
title: 宣传培训
description: 培训和考试：讲什么、多少人来、多少人通过
fields:
  - {name: 日期, type: date, example: "2026-03-05", role: date, constraints: {required: true}}
  - {name: 课程, type: string, example: 换届选举程序, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 对象, type: string, example: 选举委员会成员, constraints: {required: true, maxLength: 60}}
  - {name: 学时, type: number, unit: 小时, step: "0.5", example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 应到, type: integer, unit: 人, example: "30", constraints: {required: true, minimum: "0"}}
  - {name: 实到, type: integer, unit: 人, example: "29", constraints: {required: true, minimum: "0"}}
  - {name: 参加考试, type: integer, unit: 人, example: "29", constraints: {minimum: "0"}}
  - {name: 合格, type: integer, unit: 人, example: "27", constraints: {minimum: "0"}}
  - {name: 讲课, type: string, example: 镇民政办, constraints: {maxLength: 40}}
primaryKey: [日期, 课程]
row: {title: 课程, notes: [日期], facts: [实到, 合格]}
disclosure:
  category: election
  question: 干部学了什么，多少人去学，多少人考过了？
  layout: register
  cadence: yearly
  applies_to: [township, county]
  basis: {}
  answers:
    summary:
      asked: [干部培训学了什么]
      time: record
      say: "学了{课程:list}。"
      also:
        - {say: "各次实到相加 {实到:sum}。"}
  laws:
    limits: {rules: [{less: 合格, more: 参加考试}]}
    budget: {rules: [{plan: 应到, actual: 实到}, {plan: 实到, actual: 参加考试}]}

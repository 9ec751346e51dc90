# Training and outreach. Training and exams: what was taught, how many people came and how many passed.
name: training
title: 宣传培训
description: 培训和考试：讲什么、多少人来、多少人通过
vocabulary: vocabulary/training.yaml
fields:
  - {name: 日期, title: Date, type: date, example: "2026-03-05", role: date, constraints: {required: true}}
  - {name: 课程, title: Course, type: string, example: 换届选举程序, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 对象, title: Applies to, type: string, example: 选举委员会成员, constraints: {required: true, maxLength: 60}}
  - {name: 学时, title: Class hours, type: number, unit: 小时, step: "0.5", example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "30", constraints: {required: true, minimum: "0"}}
  - {name: 实到, title: Present, type: integer, unit: 人, example: "29", constraints: {required: true, minimum: "0"}}
  - {name: 参加考试, title: Took the exam, type: integer, unit: 人, example: "29", constraints: {minimum: "0"}}
  - {name: 合格, title: Passed, type: integer, unit: 人, example: "27", constraints: {minimum: "0"}}
  - {name: 讲课, title: Taught by, type: string, example: 镇民政办, constraints: {maxLength: 40}}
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
      time: record
      say: "学了{课程:list}。"
      also:
        - {say: "各次实到相加 {实到:sum}。"}
  laws:
    limits: {rules: [{less: 合格, more: 参加考试}]}
    budget: {rules: [{plan: 应到, actual: 实到}, {plan: 实到, actual: 参加考试}]}

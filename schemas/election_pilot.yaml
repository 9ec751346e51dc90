# Election pilots. Pilot villages that hold their elections first: what is being tested, the dates, and
# whether a report has been written.
name: election_pilot
title: 选举试点
description: 先行换届的试点村：试什么、从哪天到哪天、有没有总结
vocabulary: vocabulary/election_pilot.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: "01", constraints: {required: true, unique: true, pattern: "[0-9]{2}"}}
  - {name: 村, title: Village, type: string, example: 清溪镇青石村, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 试点内容, title: What is tried, type: string, example: 中心会场与投票站同时开箱计票, constraints: {required: true, maxLength: 200}}
  - {name: 开始日, title: Start date, type: date, example: "2026-03-01", constraints: {required: true}}
  - {name: 结束日, title: Finish date, type: date, example: "2026-05-15", role: date}
  - {name: 总结日, title: Summary date, type: date, example: "2026-06-10"}
  - {name: 做法, title: What was done, type: string, role: text, constraints: {maxLength: 400}}
primaryKey: [编号]
row: {title: 试点内容, outcome: 做法, notes: [村]}
disclosure:
  category: election
  question: 哪些村先试着换届，试出了什么办法？
  layout: register
  cadence: event
  applies_to: [county]
  basis: {}
  answers:
    summary:
      say: "先试的是{村:list}。"
  laws:
    date_order: {rules: [{dates: [开始日, 结束日, 总结日]}]}

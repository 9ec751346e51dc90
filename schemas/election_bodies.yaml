# Election working bodies. Groups set up by the town to run the election: who leads them, how many members
# they have and what they handle.
name: election_bodies
title: 选举工作机构
description: 镇里为换届设立的各个组：谁牵头、几个人、管什么
vocabulary: vocabulary/election_bodies.yaml
fields:
  - {name: 机构, title: Body, type: string, example: 选举工作领导小组, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  - {name: 牵头, title: Led by, type: string, example: 镇党委书记, constraints: {required: true, maxLength: 40}}
  - {name: 成员数, title: Number of members, type: integer, unit: 人, example: "9", constraints: {required: true, minimum: "1"}}
  - {name: 成员来自, title: Members from, type: string, example: 镇组织办、镇民政办, constraints: {required: true, maxLength: 200}}
  - {name: 职责, title: Duties, type: string, example: 定方案、定时间，处理重大问题, role: text, constraints: {required: true, maxLength: 200}}
  - {name: 成立日, title: Date formed, type: date, example: "2026-02-02", role: date, constraints: {required: true}}
  - {name: 结束日, title: Finish date, type: date, example: "2026-06-30"}
primaryKey: [机构]
row: {title: 机构, outcome: 职责, facts: [牵头]}
disclosure:
  category: election
  question: 镇里哪些人在管换届，有问题找哪个组？
  layout: roster
  cadence: event
  applies_to: [township]
  basis: {}
  answers:
    summary:
      say: "管换届的是{机构:list}。"
  laws:
    date_order: {rules: [{dates: [成立日, 结束日]}]}

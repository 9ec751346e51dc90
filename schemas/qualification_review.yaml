# Joint review of qualifications. Numbers and results of the joint review of candidates' qualifications;
# people who did not pass and the reasons are not published.
name: qualification_review
title: 任职资格联审
description: 候选人资格联审的人数和结果；不公布未通过的人和理由
vocabulary: vocabulary/qualification_review.yaml
fields:
  - {name: 批次, title: Batch, type: string, example: "2026-01", constraints: {required: true, unique: true, maxLength: 20}}
  - {name: 联审日, title: Joint review date, type: date, example: "2026-04-08", role: date, constraints: {required: true}}
  - {name: 村, title: Village, type: string, example: 青石村, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 职务, title: Post, type: string, example: 村民委员会成员候选人, constraints: {required: true, maxLength: 60}}
  - {name: 送审, title: Put up for review, type: integer, unit: 人, example: "9", constraints: {required: true, minimum: "0"}}
  - {name: 通过, title: Passed review, type: integer, unit: 人, example: "8", constraints: {required: true, minimum: "0"}}
  - {name: 未通过, title: Did not pass, type: integer, unit: 人, example: "1", constraints: {required: true, minimum: "0"}}
  - {name: 参加部门, title: Departments taking part, type: string, example: 组织、纪检、公安、司法, constraints: {required: true, maxLength: 200}}
  - {name: 部门数, title: Number of departments, type: integer, unit: 个, example: "4", constraints: {minimum: "0"}}
primaryKey: [批次]
row: {title: 村, outcome: 职务, notes: [联审日], facts: [送审, 通过]}
disclosure:
  category: election
  question: 候选人审过没有，多少人通过？
  layout: register
  cadence: event
  applies_to: [township, county]
  basis: {}
  answers:
    summary:
      say: "各批合计送审 {送审:sum}，通过 {通过:sum}，未通过 {未通过:sum}。"
  laws:
    sums: {rules: [{is: 送审, of: [通过, 未通过]}]}

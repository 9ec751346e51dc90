# Pre-election survey progress. The completion date of each pre-election survey; only progress is published,
# not the findings.
name: election_survey
title: 换届摸底完成情况
description: 换届前各项摸底工作的完成日期；只公布进度，不公布摸底内容
vocabulary: vocabulary/election_survey.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: "01", constraints: {required: true, unique: true, pattern: "[0-9]{2}"}}
  - {name: 村, title: Village, type: string, example: 青石村, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 摸底事项, title: Survey, type: string, example: 选民底数, constraints: {required: true, maxLength: 40}}
  - {name: 开始日, title: Start date, type: date, example: "2026-01-12", constraints: {required: true}}
  - {name: 完成日, title: Date finished, type: date, example: "2026-01-20", role: date}
  - {name: 复核日, title: Date rechecked, type: date, example: "2026-01-23"}
  - {name: 承办, title: Done by, type: string, example: 包村干部, constraints: {required: true, maxLength: 40}}
primaryKey: [编号]
row: {title: 摸底事项, notes: [村], facts: [完成日]}
disclosure:
  category: election
  question: 换届前该做的摸底做完了没有，哪天做完的？
  layout: register
  cadence: event
  applies_to: [township]
  basis: {}
  answers:
    summary:
      say: "表里的摸底到{完成日:largest}都做完了。"
  laws:
    date_order: {rules: [{dates: [开始日, 完成日, 复核日]}]}

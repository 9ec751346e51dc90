# Election guides. Flow charts, guides and handbooks for the election: how many were printed and where they
# were distributed.
name: training_materials
title: 选举宣传资料
description: 换届用的流程图、指南和手册：印了多少，发到哪里
vocabulary: vocabulary/training_materials.yaml
fields:
  - {name: 资料, title: Material, type: string, example: 选举流程图, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  # 挂图 = Wall chart, 手册 = Handbook, 折页 = Leaflet, 广播稿 = Broadcast script, 视频 = Video
  - {name: 形式, title: Format, type: string, example: 挂图, role: category, words: [挂图, 手册, 折页, 广播稿, 视频], constraints: {required: true}}
  - {name: 数量, title: Quantity, type: integer, unit: 份, example: "40", constraints: {required: true, minimum: "0"}}
  - {name: 已发, title: Handed out, type: integer, unit: 份, example: "36", constraints: {minimum: "0"}}
  - {name: 留存, title: Kept in stock, type: integer, unit: 份, example: "4", constraints: {minimum: "0"}}
  - {name: 编印, title: Prepared and printed by, type: string, example: 县民政局, constraints: {required: true, maxLength: 40}}
  - {name: 印发日, title: Date printed, type: date, example: "2026-02-20", role: date, constraints: {required: true}}
  - {name: 发到哪里, title: Handed out at, type: string, example: 每村每组一份, constraints: {required: true, maxLength: 200}}
  - {name: 说的是什么, title: What it says, type: string, role: text, constraints: {maxLength: 200}}
primaryKey: [资料]
row: {title: 资料, outcome: 说的是什么, facts: [发到哪里]}
disclosure:
  category: election
  question: 选举怎么选，哪里有说明书可以看？
  layout: register
  cadence: event
  applies_to: [county, township]
  basis: {}
  answers:
    summary:
      say: "可以看{资料:list}。"
  laws:
    sums: {rules: [{is: 留存, of: [数量], less: [已发]}]}

# Supervisors. Supervisors at each level: who supervises what, and how many times.
name: supervision_network
title: 监督员
description: 各级监督员：谁监督什么，监督了几次
vocabulary: vocabulary/supervision_network.yaml
fields:
  # 镇 = Town, 村（社区） = Village (community), 小组 = Group
  - {name: 层级, title: Level, type: string, example: 小组, role: group, constraints: {required: true, enum: [镇, 村（社区）, 小组]}}
  - {name: 岗位, title: Position, type: string, example: 三组廉情监督员, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  - {name: 由谁担任, title: Role held by, type: string, example: 三组村民代表, constraints: {required: true, maxLength: 60}}
  - {name: 监督什么, title: What is supervised, type: string, example: 小组的工程和用工, constraints: {required: true, maxLength: 200}}
  - {name: 任职日, title: Date took office, type: date, example: "2026-05-12", role: date, constraints: {required: true}}
  - {name: 监督次数, title: Times supervised, type: integer, unit: 次, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 提出意见, title: Comments raised, type: integer, unit: 条, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 已改, title: Corrected, type: integer, unit: 条, example: "3", constraints: {required: true, minimum: "0"}}
primaryKey: [岗位]
row: {title: 岗位, outcome: 监督什么, notes: [由谁担任]}
disclosure:
  category: supervision
  question: 看到不对的地方，身边找谁说？
  layout: roster
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  in_force: {from: 任职日}
  answers:
    summary:
      time: record
      say: "可以找{岗位:list}。"
      also:
        - {say: "提出意见 {提出意见:sum}，已改 {已改:sum}。"}
  laws:
    limits: {rules: [{less: 已改, more: 提出意见}]}

# Yard and house meetings. Meetings held in courtyards and homes: how many people came, how many issues were
# raised and how many were resolved.
name: forum
title: 院坝会堂屋会
description: 在院坝、堂屋开的会：多少人来、提了几条、解决几条
vocabulary: vocabulary/forum.yaml
fields:
  - {name: 日期, title: Date, type: date, example: "2026-05-12", role: date, constraints: {required: true}}
  # 院坝会 = Yard meeting, 堂屋会 = Parlour meeting, 小组会 = Group meeting, 坝坝会 = Open-air meeting,
  # 夜话 = Evening talk
  - {name: 形式, title: Format, type: string, example: 院坝会, role: category, words: [院坝会, 堂屋会, 小组会, 坝坝会, 夜话], constraints: {required: true}}
  - {name: 组, title: Group, type: string, example: 三组, role: group, constraints: {required: true, maxLength: 30}}
  - {name: 谈什么, title: What was discussed, type: string, example: 村规民约怎么改, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 到会, title: Came to the meeting, type: integer, unit: 人, example: "34", constraints: {required: true, minimum: "0"}}
  - {name: 提出意见, title: Comments raised, type: integer, unit: 条, example: "12", constraints: {required: true, minimum: "0"}}
  - {name: 已解决, title: Settled, type: integer, unit: 条, example: "9", constraints: {required: true, minimum: "0"}}
  - {name: 还没解决的, title: Not yet settled, type: string, role: text, constraints: {maxLength: 200}}
primaryKey: [日期, 组, 形式]
row: {title: 谈什么, notes: [日期, 组], facts: [提出意见, 已解决, 还没解决的]}
disclosure:
  category: community
  question: 开会提的意见，解决了几条？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      say: "会上提出意见 {提出意见:sum}，已解决 {已解决:sum}。"
  laws:
    limits: {rules: [{less: 已解决, more: 提出意见}]}
    in_period: {rules: [{dates: [日期]}]}
    ascending: {rules: [{column: 日期}]}

name: forum
title: 院坝会堂屋会
description: 在院坝、堂屋开的会：多少人来、提了几条、解决几条
fields:
  - {name: 日期, type: date, example: "2026-05-12", role: date, constraints: {required: true}}
  - {name: 形式, type: string, example: 院坝会, role: category, words: [院坝会, 堂屋会, 小组会, 坝坝会, 夜话], constraints: {required: true}}
  - {name: 组, type: string, example: 三组, role: group, constraints: {required: true, maxLength: 30}}
  - {name: 谈什么, type: string, example: 村规民约怎么改, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 到会, type: integer, unit: 人, example: "34", constraints: {required: true, minimum: "0"}}
  - {name: 提出意见, type: integer, unit: 条, example: "12", constraints: {required: true, minimum: "0"}}
  - {name: 已解决, type: integer, unit: 条, example: "9", constraints: {required: true, minimum: "0"}}
  - {name: 还没解决的, type: string, role: text, constraints: {maxLength: 200}}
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
      asked: [院坝会开了几次, 提的意见解决了几条]
      say: "会上提出意见 {提出意见:sum}，已解决 {已解决:sum}。"
  laws:
    limits: {rules: [{less: 已解决, more: 提出意见}]}
    in_period: {rules: [{dates: [日期]}]}
    ascending: {rules: [{column: 日期}]}

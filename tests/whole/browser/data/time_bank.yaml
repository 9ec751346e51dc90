name: time_bank
title: 时间银行
description: 志愿服务时长的存入与支取
fields:
  - {name: 编号,   type: string, example: S-2026-0012, constraints: {required: true, unique: true}}
  - {name: 日期,   type: date,   example: "2026-07-03", constraints: {required: true}}
  - {name: 志愿者, type: string, example: V017, role: series, constraints: {required: true}}
  - {name: 服务,   type: string, example: 陪诊, constraints: {enum: [期初, 陪诊, 送餐, 打扫, 其他]}}
  - {name: 存入,   type: number, role: income,  unit: 小时, step: "0.5", example: "2.5", constraints: {minimum: "0"}}
  - {name: 支取,   type: number, role: expense, unit: 小时, step: "0.5", constraints: {minimum: "0"}}
  - {name: 结余,   type: number, role: balance, unit: 小时}
primaryKey: [编号]
disclosure:                       # ours: how it is disclosed, not what it contains
  category: services              # menu group
  question: 谁帮了谁多少小时，还剩多少？       # what its page answers, in the villager's words
  layout: ledger                  # ledger | list | statement | register | roster | process | project | scorecard | document | election
  cadence: quarterly              # how often; when it is due is the profile's and the county's business, never the schema's
  applies_to: [village, community]
  basis: {village: [VC25-35], community: [RC25-34]}
  privacy: {志愿者: alias}
  laws: {running_balance: {by: [志愿者]}, continuity: {by: [志愿者]}}
  valid_from: "2026-01-01"        # a period is judged by the schema version of its own time

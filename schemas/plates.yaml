name: plates
title: 挂牌清理
description: 村（社区）门口和办公室挂哪些牌子，哪些该摘、摘了没有
fields:
  - {name: 牌子, type: string, example: 村民委员会, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  - {name: 位置, type: string, example: 办公楼大门, constraints: {required: true, maxLength: 200}}
  - {name: 可以挂, type: string, example: 是, role: category, constraints: {required: true, enum: [是, 否]}}
  - {name: 检查日, type: date, example: "2026-03-09", role: date, constraints: {required: true}}
  - {name: 处理, type: string, example: 保留, constraints: {required: true, enum: [保留, 已摘除, 待摘除]}}
  - {name: 处理日, type: date}
  - {name: 原挂牌部门, type: string, constraints: {maxLength: 40}}
primaryKey: [牌子]
row: {title: 牌子, notes: [位置], state: 处理, unfinished: [待摘除], done: [保留]}
disclosure:
  category: affairs
  question: 村里到底该挂几块牌子？
  layout: register
  cadence: yearly
  applies_to: [village, community, township]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      asked: [村里挂了几块牌子, 牌子摘了没有]
      counts: 块
      time: record
      where: {可以挂: [是]}
      say: "可以挂的牌子有 {count}。"
      none: 表里的牌子都不能挂。
      also:
        - {where: {处理: [已摘除]}, say: "已摘除 {count}。"}
        - {where: {处理: [待摘除]}, say: "待摘除 {count}。"}
  laws:
    sizes: {rules: [{where: {可以挂: [是], 处理: [保留]}, unit: 块, articles: {village: [PR-plates], community: [PR-plates]}}]}
    date_order: {rules: [{dates: [检查日, 处理日]}]}
    requires: {rules: [{filled: [处理日], where: {处理: [已摘除]}}, {filled: [原挂牌部门], where: {可以挂: [否]}}]}

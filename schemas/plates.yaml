# Removal of signs. The signs at the entrance and offices of the village (community), which of them should be
# taken down, and whether they have been.
name: plates
title: 挂牌清理
description: 村（社区）门口和办公室挂哪些牌子，哪些该摘、摘了没有
vocabulary: vocabulary/plates.yaml
fields:
  - {name: 牌子, title: Plate, type: string, example: 村民委员会, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  - {name: 位置, title: Position of plate, type: string, example: 办公楼大门, constraints: {required: true, maxLength: 200}}
  # 是 = Yes, 否 = No
  - {name: 可以挂, title: Allowed, type: string, example: 是, role: category, constraints: {required: true, enum: [是, 否]}}
  - {name: 检查日, title: Date checked, type: date, example: "2026-03-09", role: date, constraints: {required: true}}
  # 保留 = Kept, 已摘除 = Taken down, 待摘除 = To be taken down
  - {name: 处理, title: Action taken, type: string, example: 保留, constraints: {required: true, enum: [保留, 已摘除, 待摘除]}}
  - {name: 处理日, title: Date dealt with, type: date}
  - {name: 原挂牌部门, title: Department that put it up, type: string, constraints: {maxLength: 40}}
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

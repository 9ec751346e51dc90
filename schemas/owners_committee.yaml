# Owners' and property committees. How the owners' committee or property management committee of each estate
# was formed, voted on and filed, and its term.
name: owners_committee
title: 业委会物管会
description: 各小区业主委员会或物业管理委员会的成立、表决、备案和任期
vocabulary: vocabulary/owners_committee.yaml
fields:
  - {name: 小区, title: Estate, type: string, example: 河岸小区, role: lead, constraints: {required: true, unique: true, maxLength: 40}}
  # 业主委员会 = Owners' committee, 物业管理委员会 = Property management committee, 未成立 = Not formed
  - {name: 组织, title: Organisation, type: string, example: 业主委员会, role: category, constraints: {required: true, enum: [业主委员会, 物业管理委员会, 未成立]}}
  - {name: 业主总数, title: Total owners, type: integer, unit: 人, example: "144", constraints: {required: true, minimum: "1"}}
  - {name: 参加表决, title: Voters, type: integer, unit: 人, example: "112", constraints: {minimum: "0"}}
  - {name: 同意, title: In favour, type: integer, unit: 人, example: "93", constraints: {minimum: "0"}}
  - {name: 成立日, title: Date formed, type: date, example: "2025-10-18", role: date}
  - {name: 备案日, title: Filing date, type: date, example: "2025-10-30"}
  - {name: 届满日, title: Term ends, type: date, example: "2030-10-17"}
  - {name: 维修资金账目, title: Maintenance fund accounts, type: string, example: 每年 1 月公示, constraints: {required: true, maxLength: 60}}
  - {name: 物业, title: Property manager, type: string, example: 示范县安居物业公司, constraints: {maxLength: 40}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 100}}
primaryKey: [小区]
row: {title: 小区, outcome: 组织, facts: [业主总数, 同意, 届满日]}
disclosure:
  category: community
  question: 小区有没有业委会，多少人同意成立的，管到哪天？
  layout: register
  cadence: yearly
  applies_to: [community]
  basis: {community: [RC25-34]}
  in_force: {to: 届满日}
  answers:
    summary:
      time: record
      where: {组织: [业主委员会]}
      say: "有业主委员会的是{小区:list}。"
      none: 表里的小区都没有业主委员会。
      also:
        - {where: {组织: [物业管理委员会]}, say: "有物业管理委员会的是{小区:list}。"}
        - {where: {组织: [未成立]}, say: "还没有成立的是{小区:list}。"}
  laws:
    limits: {rules: [{less: 参加表决, more: 业主总数}, {less: 同意, more: 参加表决}]}
    shares:
      rules:
        - {votes: 参加表决, of: 业主总数, articles: {community: [CC20-278-turnout]}}
        - {votes: 同意, of: 参加表决, articles: {community: [CC20-278-passed]}}
    date_order: {rules: [{dates: [成立日, 备案日, 届满日]}]}
    ageing: {rules: [{due: 届满日, where: {组织: [业主委员会, 物业管理委员会]}}]}
    requires: {rules: [{filled: [成立日, 备案日], where: {组织: [业主委员会, 物业管理委员会]}}]}

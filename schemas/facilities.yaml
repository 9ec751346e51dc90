# Facilities for the elderly and children. Care facilities for the elderly and children: number, area,
# charges, opening hours and where the running costs come from.
name: facilities
title: 养老儿童设施
description: 养老和儿童服务设施的数量、面积、收费、开放时间和运行经费来源
vocabulary: vocabulary/facilities.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村养老和儿童服务设施, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 养老设施数, title: Facilities for the elderly, type: integer, unit: 处, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 儿童设施数, title: Facilities for children, type: integer, unit: 处, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 运行经费, title: Running costs, type: number, unit: 元, step: "0.01", example: "31800.00", constraints: {required: true, minimum: "0"}}
  - {name: 说明, title: Note, type: string, example: 收费标准贴在各处门口, role: text, constraints: {maxLength: 400}}
parts:
  # Elderly care facilities
  养老设施:
    title: 养老设施
    fields:
      - {name: 设施, title: Facility, type: string, example: 青石村互助养老站, role: lead, constraints: {required: true, maxLength: 40}}
      # 居家养老服务中心 = Home care service centre, 互助养老站 = Mutual aid station for the elderly,
      # 日间照料室 = Day care room, 助餐点 = Meal point
      - {name: 类型, title: Type, type: string, example: 互助养老站, role: category, words: [居家养老服务中心, 互助养老站, 日间照料室, 助餐点], constraints: {required: true}}
      - {name: 面积, title: Area, type: number, unit: 平方米, step: "0.01", example: "180.00", constraints: {minimum: "0"}}
      - {name: 可容纳, title: Places, type: integer, unit: 人, example: "20", constraints: {minimum: "0"}}
      - {name: 运营, title: Operated by, type: string, example: 村委会, constraints: {required: true}}
      - {name: 收费, title: Charges, type: string, example: 午餐每餐 6 元, constraints: {maxLength: 60}}
      - {name: 开放, title: Opening hours, type: string, example: "每天 8:00–17:00", constraints: {maxLength: 60}}
    primaryKey: [设施]
    row: {title: 设施, outcome: 开放, notes: [收费], facts: [运营]}
  # Children's facilities
  儿童设施:
    title: 儿童设施
    fields:
      - {name: 设施, title: Facility, type: string, example: 青石村儿童之家, role: lead, constraints: {required: true, maxLength: 40}}
      # 儿童之家 = Children's home, 四点半学堂 = After-school club, 儿童游乐场地 = Children's playground
      - {name: 类型, title: Type, type: string, example: 儿童之家, role: category, words: [儿童之家, 四点半学堂, 儿童游乐场地], constraints: {required: true}}
      - {name: 面积, title: Area, type: number, unit: 平方米, step: "0.01", example: "60.00", constraints: {minimum: "0"}}
      - {name: 可容纳, title: Places, type: integer, unit: 人, example: "25", constraints: {minimum: "0"}}
      - {name: 运营, title: Operated by, type: string, example: 村妇联, constraints: {required: true}}
      - {name: 收费, title: Charges, type: string, example: 不收费, constraints: {maxLength: 60}}
      - {name: 开放, title: Opening hours, type: string, example: "周末和寒暑假 9:00–17:00", constraints: {maxLength: 60}}
    primaryKey: [设施]
    row: {title: 设施, outcome: 开放, notes: [收费], facts: [运营]}
  # Funds
  经费:
    title: 运行经费来源
    fields:
      - {name: 来源, title: Source, type: string, example: 县民政运行补助, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "20000.00", role: amount, constraints: {required: true, minimum: "0"}}
    primaryKey: [来源]
    row: {title: 来源, amount: 金额}
disclosure:
  category: services
  question: 老人和孩子有哪些去处，收不收费，谁在管？
  layout: document
  cadence: yearly
  applies_to: [village, community, township]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  document: true
  answers:
    summary:
      time: record
      part: 养老设施
      say: "老人可以去{设施:list}。"
      none: 表里没有养老设施。
      also:
        - {part: 儿童设施, say: "孩子可以去{设施:list}。"}
        - {say: "运行经费 {运行经费}。"}
  laws:
    counts: {rules: [{stated: 养老设施数, part: 养老设施}, {stated: 儿童设施数, part: 儿童设施}]}
    part_totals: {rules: [{stated: 运行经费, part: 经费, of: 金额}]}

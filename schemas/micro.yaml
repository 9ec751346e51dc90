# Small platforms, groups and projects. A list of small local platforms, groups and projects, with attendance
# and spending.
name: micro
title: 三微项目
description: 微平台、微组织、微项目的名单、参加人次和花费
vocabulary: vocabulary/micro.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 河心社区 2026 年三微项目, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 平台数, title: Number of platforms, type: integer, unit: 个, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 组织数, title: Number of groups, type: integer, unit: 个, example: "5", constraints: {required: true, minimum: "0"}}
  - {name: 项目数, title: Number of projects, type: integer, unit: 个, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 参加, title: Attended, type: integer, unit: 人次, example: "318", constraints: {required: true, minimum: "0"}}
  - {name: 资金, title: Funds, type: number, unit: 元, step: "0.01", example: "11600.00", constraints: {required: true, minimum: "0"}}
  - {name: 说明, title: Note, type: string, example: 资金来自社区公益金, role: text, constraints: {maxLength: 400}}
parts:
  # Micro platforms
  微平台:
    title: 微平台
    fields:
      - {name: 平台, title: Platform, type: string, example: 河心微邻里公众号, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 用途, title: Purpose, type: string, example: 收集微心愿、发布活动, constraints: {required: true, maxLength: 100}}
    primaryKey: [平台]
    row: {title: 平台, outcome: 用途}
  # Micro groups
  微组织:
    title: 微组织
    fields:
      - {name: 组织, title: Organisation, type: string, example: 护河队, role: lead, constraints: {required: true, maxLength: 40}}
      # 环境 = Environment, 助老 = Helping the elderly, 助学 = Helping students, 文体 = Culture and sport,
      # 调解 = Mediation, 其他 = Other
      - {name: 类别, title: Category, type: string, example: 环境, role: category, words: [环境, 助老, 助学, 文体, 调解, 其他], constraints: {required: true}}
      - {name: 人数, title: Number of people, type: integer, unit: 人, example: "18", constraints: {required: true, minimum: "0"}}
      # 民政登记 = Registered with civil affairs, 镇备案 = Filed with the town, 未备案 = Not filed
      - {name: 备案, title: Filing, type: string, example: 镇备案, constraints: {enum: [民政登记, 镇备案, 未备案]}}
    primaryKey: [组织]
    row: {title: 组织, notes: [类别, 人数], state: 备案}
  # Micro projects
  微项目:
    title: 微项目
    fields:
      - {name: 项目, title: Item, type: string, example: 河边长椅翻新, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 日期, title: Date, type: date, example: "2026-05-10", role: date, constraints: {required: true}}
      - {name: 承办, title: Done by, type: string, example: 护河队, constraints: {required: true}}
      - {name: 参加, title: Attended, type: integer, unit: 人次, example: "42", constraints: {required: true, minimum: "0"}}
      - {name: 资金, title: Funds, type: number, unit: 元, step: "0.01", example: "2400.00", role: amount, constraints: {required: true, minimum: "0"}}
      # 已完成 = Done so far, 进行中 = In progress, 已取消 = Cancelled
      - {name: 结果, title: Result, type: string, example: 已完成, role: stage, constraints: {required: true, enum: [已完成, 进行中, 已取消]}}
    primaryKey: [项目]
    row: {title: 项目, outcome: 承办, amount: 资金, notes: [日期], facts: [参加], state: 结果, unfinished: [进行中], done: [已完成]}
disclosure:
  category: community
  question: 身边的小平台小组织办了哪些小事，花了多少钱？
  layout: document
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  document: true
  in_force: {part: 微项目, ended: {结果: [已取消]}}
  answers:
    summary:
      say: "微项目资金 {资金}，参加 {参加}。"
      also:
        - {part: 微项目, say: "用在{项目:list}。"}
      heading: 资金
      figure: 资金
  laws:
    counts: {rules: [{stated: 平台数, part: 微平台}, {stated: 组织数, part: 微组织}, {stated: 项目数, part: 微项目}]}
    part_totals: {rules: [{stated: 参加, part: 微项目, of: 参加}, {stated: 资金, part: 微项目, of: 资金}]}
    in_period: {rules: [{part: 微项目, dates: [日期]}]}

# Courtyard projects. A project that a courtyard's residents agreed on and half funded: the budget, vote, bids
# and final cost.
name: courtyard_project
title: 院落项目
description: 一个院落自己商量、自己出一半钱办的事：预算、表决、比选、结算
vocabulary: vocabulary/courtyard_project.yaml
fields:
  - {name: 项目, title: Item, type: string, example: 三号院落微改造, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 院落, title: Courtyard, type: string, example: 三号院落, role: group, constraints: {required: true, maxLength: 40}}
  # 居委会 = Residents' committee, 村委会 = Villagers' committee, 村集体 = Village collective
  - {name: 主体, title: Entity, type: string, example: 居委会, role: entity, constraints: {required: true, enum: [居委会, 村委会, 村集体]}}
  - {name: 公示日, title: Display date, type: date, example: "2026-05-12"}
  - {name: 提交日, title: Date handed in, type: date, example: "2026-05-20"}
  - {name: 验收日, title: Acceptance date, type: date, example: "2026-09-28", role: date, constraints: {required: true}}
  - {name: 预算, title: Budget, type: number, unit: 元, step: "0.01", example: "36000.00", constraints: {required: true, minimum: "0"}}
  - {name: 专项资金, title: Special funds, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {required: true, minimum: "0"}}
  - {name: 居民自筹, title: Raised by residents, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {required: true, minimum: "0"}}
  - {name: 议事会成员, title: Council members, type: integer, unit: 人, example: "37", constraints: {required: true, minimum: "0"}}
  - {name: 赞成, title: For, type: integer, unit: 人, example: "25", constraints: {required: true, minimum: "0"}}
  - {name: 报价家数, title: Number of bidders, type: integer, unit: 家, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 施工单位, title: Contractor, type: string, example: 白云社区工程社, constraints: {required: true, maxLength: 60}}
  - {name: 结算, title: Settlement, type: number, unit: 元, step: "0.01", example: "34500.00", constraints: {required: true, minimum: "0"}}
  - {name: 节约, title: Saved, type: number, unit: 元, step: "0.01", example: "1500.00", description: 结算多于预算的写负数, constraints: {required: true}}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # Works
  工程:
    title: 做哪些事
    fields:
      - {name: 工程, title: Works, type: string, example: 雨篷更换, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 数量, title: Quantity, type: string, example: 三个单元, constraints: {required: true, maxLength: 40}}
      - {name: 预算, title: Budget, type: number, unit: 元, step: "0.01", example: "15000.00", constraints: {required: true, minimum: "0"}}
      - {name: 结算, title: Settlement, type: number, unit: 元, step: "0.01", example: "14200.00", constraints: {required: true, minimum: "0"}}
    primaryKey: [工程]
    row: {title: 工程, amount: 结算, facts: [预算]}
  # Quoted price
  报价:
    title: 比选报价
    fields:
      - {name: 单位, title: Unit, type: string, example: 白云社区工程社, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 报价, title: Quoted price, type: number, unit: 元, step: "0.01", example: "34500.00", constraints: {required: true, minimum: "0"}}
      # 中选 = Selected, 未中选 = Not selected
      - {name: 结果, title: Result, type: string, example: 中选, constraints: {required: true, enum: [中选, 未中选]}}
    primaryKey: [单位]
    row: {title: 单位, amount: 报价, state: 结果, done: [中选]}
  # Step
  步骤:
    title: 经过
    fields:
      # 院落商议 = Courtyard discussion, 院落公示 = Courtyard display, 提交社区 = Handed in to the community,
      # 路演 = Public pitch, 表决 = Vote, 比选 = Comparison of offers, 施工 = Works under way,
      # 验收结算 = Acceptance and settlement
      - {name: 步骤, title: Step, type: string, example: 院落商议, role: stage, constraints: {required: true, enum: [院落商议, 院落公示, 提交社区, 路演, 表决, 比选, 施工, 验收结算]}}
      - {name: 日期, title: Date, type: date, example: "2026-05-10", role: date, constraints: {required: true}}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [步骤]
disclosure:
  category: projects
  question: 我们院子办的这件事，花了多少，大家同意了没有？
  layout: document
  cadence: event
  applies_to: [community]
  basis: {community: [RC25-34, RC25-42]}
  answers:
    summary:
      question: "{项目}花了多少钱？"
      say: "{项目}预算 {预算}。"
      also:
        - {say: "结算 {结算}。"}
        - {say: "预算中居民自筹 {居民自筹}。"}
        - {say: "施工单位：{施工单位}。"}
      heading: 结算
      figure: 结算
  laws:
    sums:
      rules:
        - {is: 预算, of: [专项资金, 居民自筹]}
        - {is: 节约, of: [预算], less: [结算]}
    budget: {rules: [{plan: 预算, actual: 结算}]}
    date_order: {rules: [{dates: [公示日, 提交日, 验收日]}]}
    gaps: {rules: [{from: 公示日, to: 提交日, articles: {community: [PR-courtyard-notice]}}]}
    part_totals:
      rules:
        - {stated: 预算, part: 工程, of: 预算}
        - {stated: 结算, part: 工程, of: 结算}
    counts: {rules: [{stated: 报价家数, part: 报价}]}
    shares: {rules: [{votes: 赞成, of: 议事会成员, at_least: 2/3, basis: 社区议事会章程}]}
    stages: {part: 步骤, stage: 步骤, date: 日期, order: [院落商议, 院落公示, 提交社区, 路演, 表决, 比选, 施工, 验收结算]}

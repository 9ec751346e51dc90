name: courtyard_project
title: 院落项目
description: 一个院落自己商量、自己出一半钱办的事：预算、表决、比选、结算
fields:
  - {name: 项目, type: string, example: 三号院落微改造, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 院落, type: string, example: 三号院落, role: group, constraints: {required: true, maxLength: 40}}
  - {name: 主体, type: string, example: 居委会, role: entity, constraints: {required: true, enum: [居委会, 村委会, 村集体]}}
  - {name: 公示日, type: date, example: "2026-05-12"}
  - {name: 提交日, type: date, example: "2026-05-20"}
  - {name: 验收日, type: date, example: "2026-09-28", role: date, constraints: {required: true}}
  - {name: 预算, type: number, unit: 元, step: "0.01", example: "36000.00", constraints: {required: true, minimum: "0"}}
  - {name: 专项资金, type: number, unit: 元, step: "0.01", example: "18000.00", aliases: [公服资金], constraints: {required: true, minimum: "0"}}
  - {name: 居民自筹, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {required: true, minimum: "0"}}
  - {name: 议事会成员, type: integer, unit: 人, example: "37", constraints: {required: true, minimum: "0"}}
  - {name: 赞成, type: integer, unit: 人, example: "25", constraints: {required: true, minimum: "0"}}
  - {name: 报价家数, type: integer, unit: 家, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 施工单位, type: string, example: 白云社区工程社, constraints: {required: true, maxLength: 60}}
  - {name: 结算, type: number, unit: 元, step: "0.01", example: "34500.00", constraints: {required: true, minimum: "0"}}
  - {name: 节约, type: number, unit: 元, step: "0.01", example: "1500.00", description: 结算多于预算的写负数, constraints: {required: true}}
  - {name: 说明, type: string, role: text, constraints: {maxLength: 400}}
parts:
  工程:
    title: 做哪些事
    fields:
      - {name: 工程, type: string, example: 雨篷更换, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 数量, type: string, example: 三个单元, constraints: {required: true, maxLength: 40}}
      - {name: 预算, type: number, unit: 元, step: "0.01", example: "15000.00", constraints: {required: true, minimum: "0"}}
      - {name: 结算, type: number, unit: 元, step: "0.01", example: "14200.00", constraints: {required: true, minimum: "0"}}
    primaryKey: [工程]
    row: {title: 工程, amount: 结算, facts: [预算]}
  报价:
    title: 比选报价
    fields:
      - {name: 单位, type: string, example: 白云社区工程社, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 报价, type: number, unit: 元, step: "0.01", example: "34500.00", constraints: {required: true, minimum: "0"}}
      - {name: 结果, type: string, example: 中选, constraints: {required: true, enum: [中选, 未中选]}}
    primaryKey: [单位]
    row: {title: 单位, amount: 报价, state: 结果, done: [中选]}
  步骤:
    title: 经过
    fields:
      - {name: 步骤, type: string, example: 院落商议, role: stage, constraints: {required: true, enum: [院落商议, 院落公示, 提交社区, 路演, 表决, 比选, 施工, 验收结算]}}
      - {name: 日期, type: date, example: "2026-05-10", role: date, constraints: {required: true}}
      - {name: 说明, type: string, constraints: {maxLength: 200}}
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
      asked: ["{项目}是谁做的", 院落项目花了多少钱]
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

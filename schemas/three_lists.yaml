# Three lists of responsibilities. Lists of the village's statutory self-governance duties, the work it does
# for the government (and who pays), and what it does not do.
name: three_lists
title: 三份清单
description: 依法自治、协助政府和负面三份清单；协助的事写明经费由谁出
vocabulary: vocabulary/three_lists.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村三份清单, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 公布日, title: Published, type: date, example: "2026-01-20", role: date, constraints: {required: true}}
  - {name: 自治事项数, title: Self-governance matters listed, type: integer, unit: 项, example: "5", constraints: {required: true, minimum: "0"}}
  - {name: 协助事项数, title: Assistance tasks listed, type: integer, unit: 项, example: "5", constraints: {required: true, minimum: "0"}}
  - {name: 负面事项数, title: Matters the village does not do, type: integer, unit: 项, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 协助经费, title: Funds for helping government, type: number, unit: 元, step: "0.01", example: "21300.00", constraints: {required: true, minimum: "0"}}
parts:
  # Self-governance under the law
  自治:
    title: 依法自治
    fields:
      - {name: 事项, title: Matter, type: string, example: 制定村规民约, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 依据, title: Basis, type: string, example: 村民委员会组织法, constraints: {required: true, maxLength: 200}}
    primaryKey: [事项]
    row: {title: 事项, notes: [依据]}
  # Helping government
  协助:
    title: 协助政府
    fields:
      - {name: 事项, title: Matter, type: string, example: 城乡居民医保参保宣传, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 依据, title: Basis, type: string, example: 镇政府委托书, constraints: {required: true, maxLength: 200}}
      - {name: 委托部门, title: Entrusting department, type: string, example: 镇社会事务办公室, constraints: {required: true, maxLength: 40}}
      - {name: 经费, title: Funds, type: number, unit: 元, step: "0.01", example: "3200.00", constraints: {required: true, minimum: "0"}}
    primaryKey: [事项]
    row: {title: 事项, amount: 经费, notes: [委托部门]}
  # Not done by the village
  负面:
    title: 不由村里办
    fields:
      - {name: 事项, title: Matter, type: string, example: 出具无法核实的证明, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 该找谁, title: Whom to ask, type: string, example: 有权核实的部门, constraints: {required: true, maxLength: 200}}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [事项]
    row: {title: 事项, outcome: 说明, facts: [该找谁]}
disclosure:
  category: affairs
  question: 哪些事村里该办，哪些是帮政府办，哪些不该村里办？
  layout: document
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-43, VC25-35], community: [RC25-34]}
  answers:
    summary:
      time: record
      part: 自治
      say: "自己该办的：{事项:list}。"
      none: 清单里没有自治事项。
      also:
        - {part: 协助, say: "帮政府办的：{事项:list}。"}
        - {part: 负面, say: "不该办的：{事项:list}。"}
        - {say: "协助经费 {协助经费}。"}
  laws:
    counts: {rules: [{stated: 自治事项数, part: 自治}, {stated: 协助事项数, part: 协助}, {stated: 负面事项数, part: 负面}]}
    part_totals: {rules: [{stated: 协助经费, part: 协助, of: 经费}]}
    requires: {rules: [{part: 协助, above_zero: [经费], articles: {village: [VC25-43]}}]}

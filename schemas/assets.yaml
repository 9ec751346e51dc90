# Fixed assets. Buildings and equipment owned by the collective and the villagers' committee: original cost,
# depreciation, net value and current use.
name: assets
title: 固定资产
description: 集体和村委会的房屋、设备：原值、折旧、净值和现在怎么用
vocabulary: vocabulary/assets.yaml
fieldsMatch: superset
fields:
  - {name: 编号, title: Reference, type: string, example: G01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 名称, title: Name, type: string, example: 光伏电站, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 数量, title: Quantity, type: string, example: "60", constraints: {maxLength: 60}}
  - {name: 计量单位, title: Unit of measure, type: string, example: 台, optional: true, constraints: {maxLength: 10}}
  - {name: 坐落, title: Location, type: string, example: 村委会屋顶, constraints: {maxLength: 60}}
  - {name: 购建年, title: Year bought or built, type: integer, example: "2019", constraints: {minimum: "1950"}}
  - {name: 原值, title: Original value, type: number, unit: 元, step: "0.01", example: "360000.00", constraints: {required: true, minimum: "0"}}
  - {name: 累计折旧, title: Accumulated depreciation, type: number, unit: 元, step: "0.01", example: "108000.00", constraints: {minimum: "0"}}
  - {name: 净值, title: Net value, type: number, unit: 元, step: "0.01", example: "252000.00", role: amount, constraints: {minimum: "0"}}
  # 自用 = Own use, 出租 = Rented out, 闲置 = Idle, 处置中 = Being disposed of, 已处置 = Disposed of
  - {name: 使用状况, title: Use, type: string, example: 自用, role: category, constraints: {enum: [自用, 出租, 闲置, 处置中, 已处置]}}
  - {name: 处置决议, title: Disposal resolution, type: string, example: 2026-06-26 村民代表会议, constraints: {maxLength: 60}}
  - {name: 评估价, title: Appraised price, type: number, unit: 元, step: "0.01", constraints: {minimum: "0"}}
  - {name: 处置收入, title: Disposal income, type: number, unit: 元, step: "0.01", constraints: {minimum: "0"}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 名称, outcome: 坐落, amount: 净值, facts: [原值], state: 使用状况}
disclosure:
  category: assets
  question: 村里有哪些房子和机器，值多少，谁在用？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      counts: 项
      time: record
      say: "固定资产原值合计 {原值:sum}。"
      also:
        - {say: "净值合计 {净值:sum}。"}
        - {where: {使用状况: [已处置]}, say: "表里有 {count}已经处置。"}
        - {where: {使用状况: [已处置]}, having: 净值, say: "已处置的净值 {净值:sum}也算在里面。"}
      heading: 固定资产净值
      figure: "净值:sum"
      lines: {title: 各项净值, by: 名称, figure: "净值:sum", note: "{使用状况:list}", qualifiers: [{where: {使用状况: [已处置]}, say: "{count}已处置"}]}
    asset:
      question: "{名称}值多少钱？"
      each: 名称
      time: record
      say: "{名称}原值 {原值:sum}。"
      also:
        - {say: "净值 {净值:sum}。"}
        - {rows: several, say: "这是同名的 {count}加在一起。"}
        - {say: "使用状况：{使用状况:list}。"}
      heading: 净值
      ended: [{rows: one, where: {使用状况: [已处置]}, say: "{使用状况}"}]
      figure: "净值:sum"
  laws:
    sums: {rules: [{is: 净值, of: [原值], less: [累计折旧]}]}
    limits: {rules: [{less: 累计折旧, more: 原值}]}
    requires:
      rules:
        - {filled: [处置决议], where: {使用状况: [处置中, 已处置]}}
        - {filled: [评估价, 处置收入], where: {使用状况: [已处置]}}

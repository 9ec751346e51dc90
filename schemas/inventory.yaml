# Stocktaking. The year-end check of the books against actual assets, item by item: the book figure, verified
# figure, difference and reason.
name: inventory
title: 清查盘点
description: 年末把账上的和实际的一样一样对：账面数、核实数、差数和原因
vocabulary: vocabulary/inventory.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: P01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 名称, title: Name, type: string, example: 有机肥, role: lead, constraints: {required: true, maxLength: 60}}
  # 资金 = Funds, 库存物资 = Stock of materials, 固定资产 = Fixed assets, 生物资产 = Biological assets,
  # 资源 = Resources, 债权债务 = Claims and debts, 其他 = Other
  - {name: 种类, title: Kind, type: string, example: 库存物资, role: category, words: [资金, 库存物资, 固定资产, 生物资产, 资源, 债权债务, 其他], constraints: {required: true}}
  - {name: 计量单位, title: Unit of measure, type: string, example: 袋, role: measure, constraints: {required: true, maxLength: 10}}
  - {name: 账面数, title: Book figure, type: number, step: "0.01", example: "120", constraints: {required: true, minimum: "0"}}
  - {name: 核实数, title: Verified figure, type: number, step: "0.01", example: "118", constraints: {required: true, minimum: "0"}}
  - {name: 差数, title: Difference, type: number, step: "0.01", example: "-2", description: 核实数减账面数, constraints: {required: true}}
  # 相符 = Matches, 盘盈 = Surplus, 盘亏 = Shortage
  - {name: 结果, title: Result, type: string, example: 盘亏, constraints: {enum: [相符, 盘盈, 盘亏]}}
  - {name: 原因, title: Reason, type: string, example: 受潮结块 2 袋, constraints: {maxLength: 200}}
  - {name: 处理, title: Action taken, type: string, example: 经村务监督委员会核实后核销, constraints: {maxLength: 200}}
primaryKey: [编号]
row: {title: 名称, outcome: 原因, facts: [账面数, 核实数], state: 结果, done: [相符]}
disclosure:
  category: assets
  question: 账上写的东西，实际还在不在？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      counts: 项
      time: record
      say: "盘点结果：{结果:tally}。"
      also:
        - {where: {结果: [盘亏]}, say: "盘亏的有{名称:list}。"}
        - {having: 差数, say: "比账上多的有{名称:list}。"}
    agreeing:
      question: 盘点的东西有多少和账上相符？
      counts: 项
      time: record
      say: "清查盘点了 {count}。"
      also:
        - {where: {差数: ["0"]}, say: "其中 {count}和账上相符。"}
        - {where: {结果: [盘亏]}, say: "盘亏的有{名称:list}。"}
  laws:
    sums: {rules: [{is: 差数, of: [核实数], less: [账面数]}]}
    requires: {rules: [{filled: [原因, 处理], where: {结果: [盘盈, 盘亏]}}]}
    cross_total:
      rules:
        - of: 账面数
          by: [主体]
          where: {名称: [银行存款]}
          item: finance
          other: 结余
          other_by: [主体]
          other_series: [主体, 账户]
          other_where: {账户: [银行]}
        - of: 账面数
          by: [主体]
          where: {名称: [库存现金]}
          item: finance
          other: 结余
          other_by: [主体]
          other_series: [主体, 账户]
          other_where: {账户: [现金]}

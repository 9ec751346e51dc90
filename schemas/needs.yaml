# Register of needs. The progress of residents' requests from submission to closure, and the project that each
# belongs to.
name: needs
title: 需求台账
description: 居民提出的需求从提出到立项、办结的经过，每一项对应哪个项目
vocabulary: vocabulary/needs.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: X-2026-01, constraints: {required: true, unique: true, pattern: "X-[0-9]{4}-[0-9]{2}"}}
  - {name: 提出日, title: Date raised, type: date, example: "2026-01-14", role: date, constraints: {required: true}}
  # 入户走访 = Home visit, 议事会 = Council, 预约家访 = Home visit by appointment,
  # 网上征集 = Online call for needs, 院坝会 = Yard meeting, 上级转来 = Passed down from above
  - {name: 来源, title: Source, type: string, example: 入户走访, role: category, words: [入户走访, 议事会, 预约家访, 网上征集, 院坝会, 上级转来], constraints: {required: true}}
  - {name: 需求, title: Need, type: string, example: 老街楼道晚上没有灯, role: lead, constraints: {required: true, maxLength: 80}}
  # 设施 = Facility, 服务 = Services, 环境 = Environment, 文体 = Culture and sport, 安全 = Safety,
  # 其他 = Other
  - {name: 类别, title: Category, type: string, example: 设施, words: [设施, 服务, 环境, 文体, 安全, 其他], constraints: {required: true}}
  - {name: 涉及人数, title: People concerned, type: integer, unit: 人, example: "210", constraints: {minimum: "0"}}
  - {name: 对应项目, title: Related project, type: string, example: 楼道声控灯, constraints: {maxLength: 40}}
  - {name: 立项日, title: Date taken up, type: date, example: "2026-02-26"}
  - {name: 承诺完成日, title: Promised finish date, type: date, example: "2026-12-31"}
  - {name: 办结日, title: Date closed, type: date, example: "2026-04-22"}
  # 已办结 = Closed, 办理中 = Being handled, 待立项 = Waiting to be taken up,
  # 未立项已说明 = Not taken up, reason given
  - {name: 状态, title: Status, type: string, example: 已办结, role: stage, constraints: {required: true, enum: [已办结, 办理中, 待立项, 未立项已说明]}}
primaryKey: [编号]
row: {title: 需求, outcome: 对应项目, notes: [提出日], state: 状态, unfinished: [办理中, 待立项], done: [已办结]}
disclosure:
  category: services
  question: 大家提的需求，哪些立了项，哪些办成了？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      counts: 件
      say: "大家提的需求，{状态:tally}。"
  laws:
    date_order: {rules: [{dates: [提出日, 立项日, 办结日]}]}
    requires: {rules: [{filled: [对应项目], where: {状态: [已办结, 办理中]}}, {filled: [办结日], where: {状态: [已办结]}}]}
    ageing: {rules: [{due: 承诺完成日, done: 办结日}]}
    continuous: {rules: [{column: 编号}]}
    ascending: {rules: [{column: 提出日}]}
    in_period: {rules: [{dates: [提出日]}]}

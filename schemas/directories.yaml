# Lists of duties and new tasks. Lists of the village's (community's) duties, its work for the government and
# the permitted uses of its seal, and the register of newly approved tasks.
name: directories
title: 三份名录和准入
description: 履职、协助和用印三份名录，以及新工作进村（社区）的准入登记
vocabulary: vocabulary/directories.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村三份名录, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 公布日, title: Published, type: date, example: "2026-01-20", role: date, constraints: {required: true}}
  - {name: 履职事项数, title: Duties listed, type: integer, unit: 项, example: "5", constraints: {required: true, minimum: "0"}}
  - {name: 协助事项数, title: Assistance tasks listed, type: integer, unit: 项, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 用印事项数, title: Seal uses listed, type: integer, unit: 项, example: "5", constraints: {required: true, minimum: "0"}}
  - {name: 准入事项数, title: Tasks admitted, type: integer, unit: 项, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 审定, title: Approved by, type: string, example: 县民政局, constraints: {required: true, maxLength: 200}}
parts:
  # Work record
  履职:
    title: 依法履职事项
    fields:
      - {name: 序号, title: Number, type: integer, example: "1", constraints: {required: true, minimum: "1"}}
      - {name: 事项, title: Matter, type: string, example: 组织民主协商, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 依据, title: Basis, type: string, constraints: {maxLength: 200}}
    primaryKey: [序号]
    row: {title: 事项, notes: [依据]}
  # Helping government
  协助:
    title: 依法协助政府工作事项
    fields:
      - {name: 序号, title: Number, type: integer, example: "1", constraints: {required: true, minimum: "1"}}
      - {name: 事项, title: Matter, type: string, example: 协助社会救助工作, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 主管部门, title: Department in charge, type: string, example: 县民政局, constraints: {required: true, maxLength: 40}}
    primaryKey: [序号]
    row: {title: 事项, notes: [主管部门]}
  # Where the seal may be used
  用印:
    title: 印章使用范围
    fields:
      - {name: 序号, title: Number, type: integer, example: "1", constraints: {required: true, minimum: "1"}}
      - {name: 事项, title: Matter, type: string, example: 集体合同, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 办理要件, title: Requirements, type: string, example: 会议决议, constraints: {required: true, maxLength: 200}}
      - {name: 批准, title: Authorised by, type: string, example: 村委会主任, constraints: {required: true, maxLength: 40}}
    primaryKey: [序号]
    row: {title: 事项, outcome: 办理要件, facts: [批准]}
  # Register of tasks admitted
  准入:
    title: 工作准入登记
    fields:
      - {name: 编号, title: Reference, type: string, example: 准入-01, constraints: {required: true, maxLength: 20}}
      - {name: 事项, title: Matter, type: string, example: 农村人居环境季度核查, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 申请部门, title: Requesting department, type: string, example: 镇规划建设办公室, constraints: {required: true, maxLength: 40}}
      - {name: 经费, title: Funds, type: number, unit: 元, step: "0.01", example: "2000.00", constraints: {required: true, minimum: "0"}}
      - {name: 批准, title: Authorised by, type: string, example: 镇党委会, constraints: {required: true, maxLength: 40}}
      - {name: 批准日, title: Approval date, type: date, example: "2026-02-10", role: date, constraints: {required: true}}
      - {name: 开始日, title: Start date, type: date, example: "2026-03-01"}
      - {name: 有效期止, title: Valid until, type: date, example: "2026-12-31"}
    primaryKey: [编号]
    row: {title: 事项, amount: 经费, notes: [申请部门], facts: [批准]}
disclosure:
  category: affairs
  question: 村里盖章管哪些事，新派的活有没有批准、有没有钱？
  layout: document
  cadence: yearly
  applies_to: [village, community, township, county]
  basis: {village: [VC18-30, VC25-43, VC25-35], community: [RC25-34]}
  answers:
    summary:
      time: record
      part: 用印
      say: "可以盖章的：{事项:list}。"
      none: 名录里没有用印事项。
      also:
        - {part: 准入, say: "批准新派的：{事项:list}，经费合计 {经费:sum}。"}
  laws:
    counts: {rules: [{stated: 履职事项数, part: 履职}, {stated: 协助事项数, part: 协助}, {stated: 用印事项数, part: 用印}, {stated: 准入事项数, part: 准入}]}
    date_order: {rules: [{part: 准入, dates: [批准日, 开始日, 有效期止]}]}
    repeated: {rules: [{part: 履职, columns: [事项]}, {part: 协助, columns: [事项]}, {part: 用印, columns: [事项]}]}
    continuous: {rules: [{part: 履职, column: 序号}, {part: 协助, column: 序号}, {part: 用印, column: 序号}]}
    requires: {rules: [{part: 准入, above_zero: [经费], articles: {village: [VC25-43]}}]}

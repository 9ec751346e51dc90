# Quarterly balance sheet. Assets, debts and net worth at the end of a quarter or a month.
name: interim_balance
title: 季度资产负债表
description: 季末或月末的家底：有多少资产，欠多少债，净值是多少
vocabulary: vocabulary/interim_balance.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村集体经济组织 2026 年第三季度资产负债表, role: lead, constraints: {required: true, maxLength: 60}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 截止日, title: End date, type: date, example: "2026-09-30", role: date, constraints: {required: true}}
  - {name: 年初资产总计, title: Total assets at start of year, type: number, unit: 元, step: "0.01", example: "2000000.00", constraints: {required: true}}
  - {name: 年初负债合计, title: Total liabilities at start of year, type: number, unit: 元, step: "0.01", example: "150000.00", constraints: {required: true}}
  - {name: 年初所有者权益合计, title: Total equity at start of year, type: number, unit: 元, step: "0.01", example: "1850000.00", constraints: {required: true}}
  - {name: 期末资产总计, title: Total assets at end of period, type: number, unit: 元, step: "0.01", example: "2050000.00", constraints: {required: true}}
  - {name: 期末负债合计, title: Total liabilities at end of period, type: number, unit: 元, step: "0.01", example: "170000.00", constraints: {required: true}}
  - {name: 期末所有者权益合计, title: Total equity at end of period, type: number, unit: 元, step: "0.01", example: "1880000.00", constraints: {required: true}}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # Assets
  资产:
    title: 资产
    fields:
      - {name: 项目, title: Item, type: string, example: 货币资金, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 年初数, title: At start of year, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 期末数, title: At end of period, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 期末数}
  # Liabilities
  负债:
    title: 负债
    fields:
      - {name: 项目, title: Item, type: string, example: 应付款, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 年初数, title: At start of year, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 期末数, title: At end of period, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 期末数}
  # Equity
  所有者权益:
    title: 所有者权益
    fields:
      - {name: 项目, title: Item, type: string, example: 资本, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 年初数, title: At start of year, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 期末数, title: At end of period, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 期末数}
disclosure:
  category: finance
  question: 到这个季度末，村里有多少家底，欠多少债？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      say: "到{截止日}，{主体}资产 {期末资产总计}，负债 {期末负债合计}。"
      heading: "{主体}的资产"
      figure: 期末资产总计
  laws:
    sums:
      rules:
        - {is: 年初资产总计, of: [年初负债合计, 年初所有者权益合计]}
        - {is: 期末资产总计, of: [期末负债合计, 期末所有者权益合计]}
    part_totals:
      rules:
        - {stated: 年初资产总计, part: 资产, of: 年初数}
        - {stated: 期末资产总计, part: 资产, of: 期末数}
        - {stated: 年初负债合计, part: 负债, of: 年初数}
        - {stated: 期末负债合计, part: 负债, of: 期末数}
        - {stated: 年初所有者权益合计, part: 所有者权益, of: 年初数}
        - {stated: 期末所有者权益合计, part: 所有者权益, of: 期末数}
    in_period: {rules: [{dates: [截止日]}]}
    of_which:
      rules:
        - {part: 资产, label: 项目, of: [年初数, 期末数]}
        - {part: 负债, label: 项目, of: [年初数, 期末数]}
        - {part: 所有者权益, label: 项目, of: [年初数, 期末数]}

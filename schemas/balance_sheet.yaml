# Balance sheet. The village's assets, debts and net worth at the end of the year.
name: balance_sheet
title: 资产负债表
description: 年末的家底：有多少资产，欠多少债，净值是多少
vocabulary: vocabulary/balance_sheet.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村集体经济组织 2025 年资产负债表, role: lead, constraints: {required: true, maxLength: 60}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 截止日, title: End date, type: date, example: "2025-12-31", role: date, constraints: {required: true}}
  - {name: 年初资产总计, title: Total assets at start of year, type: number, unit: 元, step: "0.01", example: "2000000.00", constraints: {required: true}}
  - {name: 年初负债合计, title: Total liabilities at start of year, type: number, unit: 元, step: "0.01", example: "150000.00", constraints: {required: true}}
  - {name: 年初所有者权益合计, title: Total equity at start of year, type: number, unit: 元, step: "0.01", example: "1850000.00", constraints: {required: true}}
  - {name: 年末资产总计, title: Total assets at end of year, type: number, unit: 元, step: "0.01", example: "2050000.00", constraints: {required: true}}
  - {name: 年末负债合计, title: Total liabilities at end of year, type: number, unit: 元, step: "0.01", example: "170000.00", constraints: {required: true}}
  - {name: 年末所有者权益合计, title: Total equity at end of year, type: number, unit: 元, step: "0.01", example: "1880000.00", constraints: {required: true}}
  - {name: 年末货币资金, title: Money at end of year, type: number, unit: 元, step: "0.01", example: "592337.47"}
  - {name: 年末应收款, title: Receivables at end of year, type: number, unit: 元, step: "0.01", example: "24200.00"}
  - {name: 年末固定资产净值, title: Net fixed assets at end of year, type: number, unit: 元, step: "0.01", example: "736640.00"}
  - {name: 年末未分配收益, title: Undistributed earnings at end of year, type: number, unit: 元, step: "0.01", example: "8820.60"}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # Assets
  资产:
    title: 资产
    fields:
      - {name: 项目, title: Item, type: string, example: 货币资金, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 年初数, title: At start of year, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 年末数, title: At end of year, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 年末数}
  # Liabilities
  负债:
    title: 负债
    fields:
      - {name: 项目, title: Item, type: string, example: 应付款, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 年初数, title: At start of year, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 年末数, title: At end of year, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 年末数}
  # Equity
  所有者权益:
    title: 所有者权益
    fields:
      - {name: 项目, title: Item, type: string, example: 资本, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 年初数, title: At start of year, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 年末数, title: At end of year, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 年末数}
disclosure:
  category: finance
  question: 村里的家底有多厚，欠了多少债？
  layout: document
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      say: "{span}末，{主体}资产 {年末资产总计}，负债 {年末负债合计}，所有者权益 {年末所有者权益合计}。"
      heading: "{主体}的资产"
      figure: 年末资产总计
  laws:
    sums:
      rules:
        - {is: 年初资产总计, of: [年初负债合计, 年初所有者权益合计]}
        - {is: 年末资产总计, of: [年末负债合计, 年末所有者权益合计]}
    part_totals:
      rules:
        - {stated: 年初资产总计, part: 资产, of: 年初数}
        - {stated: 年末资产总计, part: 资产, of: 年末数}
        - {stated: 年初负债合计, part: 负债, of: 年初数}
        - {stated: 年末负债合计, part: 负债, of: 年末数}
        - {stated: 年初所有者权益合计, part: 所有者权益, of: 年初数}
        - {stated: 年末所有者权益合计, part: 所有者权益, of: 年末数}
        - {stated: 年末货币资金, part: 资产, of: 年末数, where: {项目: [货币资金, 现金及银行存款, 库存现金, 银行存款]}}
        - {stated: 年末应收款, part: 资产, of: 年末数, where: {项目: [应收款, 应收款项]}}
        - {stated: 年末固定资产净值, part: 资产, of: 年末数, where: {项目: [固定资产净值]}}
        - {stated: 年末未分配收益, part: 所有者权益, of: 年末数, where: {项目: [未分配收益]}}
    in_period: {rules: [{dates: [截止日]}]}
    cross_total:
      rules:
        - {of: 年末货币资金, by: [主体], item: finance, other: 结余, other_by: [主体], other_series: [主体, 账户]}
        - {of: 年末应收款, by: [主体], item: receivables, other: 尚欠, other_by: [主体]}
        - {of: 年末固定资产净值, by: [主体], item: assets, other: 净值, other_by: [主体]}
        - {of: 年末未分配收益, by: [主体], item: distribution, other: 年末未分配收益, other_by: [主体]}
    of_which:
      rules:
        - {part: 资产, label: 项目, of: [年初数, 年末数]}
        - {part: 负债, label: 项目, of: [年初数, 年末数]}
        - {part: 所有者权益, label: 项目, of: [年初数, 年末数]}

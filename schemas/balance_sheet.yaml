name: balance_sheet
title: 资产负债表
description: 年末的家底：有多少资产，欠多少债，净值是多少
fields:
  - {name: 名称, type: string, example: 青石村集体经济组织 2025 年资产负债表, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 主体, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 截止日, type: date, example: "2025-12-31", role: date, constraints: {required: true}}
  - {name: 年初资产总计, type: number, unit: 元, step: "0.01", example: "2000000.00", constraints: {required: true}}
  - {name: 年初负债合计, type: number, unit: 元, step: "0.01", example: "150000.00", constraints: {required: true}}
  - {name: 年初所有者权益合计, type: number, unit: 元, step: "0.01", example: "1850000.00", constraints: {required: true}}
  - {name: 年末资产总计, type: number, unit: 元, step: "0.01", example: "2050000.00", constraints: {required: true}}
  - {name: 年末负债合计, type: number, unit: 元, step: "0.01", example: "170000.00", constraints: {required: true}}
  - {name: 年末所有者权益合计, type: number, unit: 元, step: "0.01", example: "1880000.00", constraints: {required: true}}
  - {name: 年末货币资金, type: number, unit: 元, step: "0.01", example: "592337.47"}
  - {name: 年末应收款, type: number, unit: 元, step: "0.01", example: "24200.00"}
  - {name: 年末固定资产净值, type: number, unit: 元, step: "0.01", example: "736640.00"}
  - {name: 年末未分配收益, type: number, unit: 元, step: "0.01", example: "8820.60"}
  - {name: 说明, type: string, role: text, constraints: {maxLength: 400}}
parts:
  资产:
    title: 资产
    fields:
      - {name: 项目, type: string, example: 货币资金, role: lead, aliases: [指标名称], constraints: {required: true, maxLength: 40}}
      - {name: 年初数, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 年末数, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 年末数}
  负债:
    title: 负债
    fields:
      - {name: 项目, type: string, example: 应付款, role: lead, aliases: [指标名称], constraints: {required: true, maxLength: 40}}
      - {name: 年初数, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 年末数, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 年末数}
  所有者权益:
    title: 所有者权益
    fields:
      - {name: 项目, type: string, example: 资本, role: lead, aliases: [指标名称], constraints: {required: true, maxLength: 40}}
      - {name: 年初数, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 年末数, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, type: string, constraints: {maxLength: 60}}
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
      asked: [村里的家底有多少, 总资产多少, 净资产多少, 资产负债情况]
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

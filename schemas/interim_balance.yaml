name: interim_balance
title: 季度资产负债表
description: 季末或月末的家底：有多少资产，欠多少债，净值是多少
fields:
  - {name: 名称, type: string, example: 青石村集体经济组织 2026 年第三季度资产负债表, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 主体, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 截止日, type: date, example: "2026-09-30", role: date, constraints: {required: true}}
  - {name: 年初资产总计, type: number, unit: 元, step: "0.01", example: "2000000.00", constraints: {required: true}}
  - {name: 年初负债合计, type: number, unit: 元, step: "0.01", example: "150000.00", constraints: {required: true}}
  - {name: 年初所有者权益合计, type: number, unit: 元, step: "0.01", example: "1850000.00", constraints: {required: true}}
  - {name: 期末资产总计, type: number, unit: 元, step: "0.01", example: "2050000.00", constraints: {required: true}}
  - {name: 期末负债合计, type: number, unit: 元, step: "0.01", example: "170000.00", constraints: {required: true}}
  - {name: 期末所有者权益合计, type: number, unit: 元, step: "0.01", example: "1880000.00", constraints: {required: true}}
  - {name: 说明, type: string, role: text, constraints: {maxLength: 400}}
parts:
  资产:
    title: 资产
    fields:
      - {name: 项目, type: string, example: 货币资金, role: lead, aliases: [指标名称], constraints: {required: true, maxLength: 40}}
      - {name: 年初数, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 期末数, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 期末数}
  负债:
    title: 负债
    fields:
      - {name: 项目, type: string, example: 应付款, role: lead, aliases: [指标名称], constraints: {required: true, maxLength: 40}}
      - {name: 年初数, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 期末数, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, type: string, constraints: {maxLength: 60}}
    primaryKey: [项目]
    row: {title: 项目, amount: 期末数}
  所有者权益:
    title: 所有者权益
    fields:
      - {name: 项目, type: string, example: 资本, role: lead, aliases: [指标名称], constraints: {required: true, maxLength: 40}}
      - {name: 年初数, type: number, unit: 元, step: "0.01", example: "500000.00", constraints: {required: true}}
      - {name: 期末数, type: number, unit: 元, step: "0.01", example: "590000.00", constraints: {required: true}}
      - {name: 备注, type: string, constraints: {maxLength: 60}}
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
      asked: [季末家底有多少, 季度资产负债]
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

# Land compensation. Compensation for collective land taken or occupied: how much was received, how much the
# collective kept and how much went to households.
name: land_compensation
title: 征地补偿
description: 征收占用集体土地的补偿费：收到多少、集体留多少、分给农户多少
vocabulary: vocabulary/land_compensation.yaml
fieldsMatch: superset
fields:
  - {name: 编号, title: Reference, type: string, example: D01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 项目, title: Item, type: string, example: 县道拓宽占地, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 补偿种类, title: Kind of compensation, type: string, example: 土地补偿费, constraints: {required: true, maxLength: 60}}
  - {name: 面积, title: Area, type: number, unit: 亩, step: "0.01", example: "6.40", constraints: {required: true, minimum: "0"}}
  - {name: 每亩标准, title: Standard per mu, type: number, unit: 元, step: "0.01", example: "30000.00"}
  - {name: 收到, title: Amount received, type: number, unit: 元, step: "0.01", example: "192000.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 集体留用, title: Kept by the collective, type: number, unit: 元, step: "0.01", example: "57600.00", constraints: {required: true, minimum: "0"}}
  - {name: 分配到户, title: Distributed to households, type: number, unit: 元, step: "0.01", example: "134400.00", constraints: {required: true, minimum: "0"}}
  - {name: 未分配, title: Not yet distributed, type: number, unit: 元, step: "0.01", example: "0.00", role: balance, constraints: {required: true, minimum: "0"}}
  - {name: 不经村账, title: Paid directly, type: number, unit: 元, step: "0.01", role: off_books, optional: true, description: 收到的钱里，由别的单位直接发到户或代管的, constraints: {minimum: "0"}}
  - {name: 涉及户数, title: Households involved, type: integer, unit: 户, example: "23", constraints: {required: true, minimum: "0"}}
  - {name: 户均, title: Average per household, type: number, unit: 元, step: "0.01", example: "5843.48"}
  - {name: 决定会议, title: Decided by meeting, type: string, example: 2025 年 9 月 28 日成员大会, constraints: {required: true, maxLength: 60}}
  - {name: 成员总数, title: Total members, type: integer, unit: 人, example: "937", constraints: {minimum: "0"}}
  - {name: 同意人数, title: Members who agreed, type: integer, unit: 人, example: "688", constraints: {minimum: "0"}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 补偿种类, outcome: 项目, amount: 收到, facts: [分配到户, 集体留用], remaining: 未分配}
disclosure:
  category: finance
  question: 征地补了多少钱，集体留多少，分给了多少户？
  layout: register
  cadence: event
  applies_to: [village]
  basis: {village: [VC18-30, VC25-35]}
  answers:
    total:
      say: "征地收到补偿 {收到:sum}。"
      also:
        - {say: "分到户 {分配到户:sum}，集体留用 {集体留用:sum}，还没有分 {未分配:sum}。"}
        - {having: 不经村账, say: "收到的钱里 {不经村账:sum}不经村账。"}
      heading: 收到征地补偿
      figure: "收到:sum"
      lines: {title: 各种补偿, by: 补偿种类, figure: "收到:sum", note: "分到户 {分配到户:sum}"}
    kind:
      question: "征地的{补偿种类}有多少？"
      each: 补偿种类
      say: "{补偿种类}收到 {收到:sum}，分到户 {分配到户:sum}。"
      also:
        - {having: 集体留用, say: "集体留用 {集体留用:sum}。"}
        - {having: 未分配, say: "还没有分 {未分配:sum}。"}
        - {say: "每亩标准是 {每亩标准:list}。"}
      heading: "{补偿种类}"
      figure: "收到:sum"
    rate:
      question: "{补偿种类}一亩多少钱？"
      each: 补偿种类
      say: "{补偿种类}每亩标准是 {每亩标准:list}，说的是{项目:list}。"
      heading: "每亩（{项目:list}）"
      figure: 每亩标准
    household:
      question: 征地补偿平均每户分多少？
      having: 分配到户
      counts: 项
      say: "征地补偿分到户的有 {count}，共 {分配到户:sum}。"
      also:
        - {having: 分配到户, rows: several, say: 各项涉及的户不一定相同，户均不能相加。}
      remark: 户均是平均数，不一定是哪一户实际领的。
      lines: {title: 每一项的户均, by: 编号, having: 分配到户, label: "{补偿种类}", figure: 户均, qualifiers: [{say: "{涉及户数}"}], note: "{项目}，分到户 {分配到户:sum}"}
  laws:
    sums: {rules: [{is: 收到, of: [集体留用, 分配到户, 未分配]}]}
    ratios:
      rules:
        - {is: 每亩标准, of: 收到, base: 面积, times: "1"}
        - {is: 户均, of: 分配到户, base: 涉及户数, times: "1"}
    limits: {rules: [{less: 同意人数, more: 成员总数}]}
    shares: {rules: [{votes: 同意人数, of: 成员总数, articles: {village: [CL25-27-pass]}}]}
    deciders: {rules: [{column: 决定会议, articles: {village: [CL25-28-land]}}]}

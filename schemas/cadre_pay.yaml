# Officials' pay and lost-work allowances. This quarter's pay for village and group officials, and lost-work
# allowances: the number of people, rate, months and amount.
name: cadre_pay
title: 干部报酬与误工补贴
description: 村组干部和误工人员这一季度的报酬：几个人、什么标准、几个月、发了多少
vocabulary: vocabulary/cadre_pay.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: B01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 岗位, title: Position, type: string, example: 村民小组组长, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 人数, title: Number of people, type: integer, unit: 人, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 标准, title: Standard, type: number, unit: 元, step: "0.01", example: "300.00", role: standard, constraints: {required: true, minimum: "0"}}
  # 月 = Month, 工 = Workday, 年 = Year, 次 = Times
  - {name: 计算单位, title: Counted by, type: string, example: 月, role: measure, constraints: {required: true, enum: [月, 工, 年, 次]}}
  - {name: 数量, title: Quantity, type: number, step: "0.5", example: "3", role: quantity, description: 这一季度每人的月数或工数, constraints: {required: true, minimum: "0"}}
  - {name: 发放金额, title: Amount paid, type: number, unit: 元, step: "0.01", example: "5400.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 标准依据, title: Basis of the standard, type: string, example: 清溪镇发〔2025〕3 号, constraints: {maxLength: 60}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 岗位, amount: 发放金额, notes: [人数, 标准, 数量]}
disclosure:
  category: finance
  question: 村干部和误工的人各领多少，按什么标准？
  layout: statement
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35, VC18-24, VC25-28], community: [RC25-34]}
  answers:
    pay:
      say: "干部报酬和误工补贴共发 {发放金额:sum}。"
      also:
        - {where: {计算单位: [月]}, having: 发放金额, top: 标准, say: "{岗位:list}每月 {标准}，是最高的一项。"}
        - {over: year, say: "共发 {发放金额:sum}。"}
      heading: 报酬和误工补贴共发
      figure: "发放金额:sum"
      lines: {title: 各岗位共领, by: 岗位, figure: "发放金额:sum", qualifiers: [{say: "{人数}"}, {rows: one, say: "每人 {数量}"}, {rows: several, say: "{count}合计"}, {rows: several, where: {计算单位: [月]}, say: "按月的每条 {数量:range}"}], also: [{rows: one, say: "每人每{计算单位} {标准}"}], out: true}
    salaries:
      question: 按月、按年领的报酬一共发了多少？
      where: {计算单位: [月, 年]}
      say: "按月、按年领的报酬共发 {发放金额:sum}。"
      also:
        - {where: {计算单位: [月, 年]}, say: "包括这些岗位：{岗位:list}。"}
        - {over: year, where: {计算单位: [月, 年]}, say: "共发 {发放金额:sum}。"}
      heading: 按月、按年领的报酬
      figure: "发放金额:sum"
      lines: {title: 各岗位共领, by: 岗位, figure: "发放金额:sum", qualifiers: [{say: "{人数}"}, {rows: one, say: "每人 {数量}"}, {rows: several, say: "{count}合计"}, {rows: several, where: {计算单位: [月]}, say: "按月的每条 {数量:range}"}], also: [{rows: one, say: "每人每{计算单位} {标准}"}], out: true}
    yearly:
      question: 按月领报酬的，每人是多少钱？
      where: {计算单位: [月]}
      having: 发放金额
      top: 标准
      say: "{岗位:list}每月 {标准}，是最高的一项。"
      also:
        - {rows: each, where: {计算单位: [月]}, say: "{岗位}每人每月 {标准}。"}
        - {over: year, where: {计算单位: [月]}, say: "共发 {发放金额:sum}。"}
    post:
      question: "{岗位}拿多少钱？"
      each: 岗位
      rows: one
      where: {计算单位: [月]}
      say: "{岗位}每人每月 {标准}，照这个标准一年是 {标准:yearly}。"
      also:
        - {say: "这一期 {人数}，共领 {发放金额:sum}。"}
        - {say: "每人领了 {数量}。"}
        - {where: {数量: ["0", "0.5", "1", "1.5", "2", "2.5"]}, say: 这一期没有领满三个月。}
        - {over: year, say: "这个岗位共领 {发放金额:sum}。"}
      heading: 每人每月
      figure: 标准
    yearly_post:
      question: "{岗位}拿多少钱？"
      each: 岗位
      rows: one
      where: {计算单位: [年, 次]}
      say: "{岗位}每人每{计算单位} {标准}。"
      also:
        - {say: "这一期 {人数}，共领 {发放金额:sum}。"}
        - {over: year, say: "这个岗位共领 {发放金额:sum}。"}
      heading: "每人每{计算单位}"
      figure: 标准
    post_in_rows:
      question: "{岗位}拿多少钱？"
      each: 岗位
      rows: several
      counts: 项
      say: "{岗位}的报酬有 {count}，共领 {发放金额:sum}。"
      also:
        - {over: year, say: "这个岗位共领 {发放金额:sum}。"}
      heading: 这一期共领
      figure: "发放金额:sum"
      lines: {title: 每一项, by: 编号, label: "{岗位}", figure: 发放金额, qualifiers: [{say: "{主体}"}, {say: "{人数}"}, {say: "每人 {数量}"}], note: "每人每{计算单位} {标准}", out: true}
    labour:
      question: 误工补贴一个工多少钱？
      where: {计算单位: [工]}
      say: "按工算的是{岗位:list}，每个工 {标准:list}，共发 {发放金额:sum}。"
      also:
        - {where: {计算单位: [次]}, say: "另有按次算的{岗位:list}。"}
      heading: "每个工（{岗位:list}）"
      figure: 标准
  laws:
    product: {of: [人数, 标准, 数量], is: 发放金额}

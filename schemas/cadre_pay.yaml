name: cadre_pay
title: 干部报酬与误工补贴
description: 村组干部和误工人员这一季度的报酬：几个人、什么标准、几个月、发了多少
fields:
  - {name: 编号, type: string, example: B01, constraints: {required: true, unique: true}}
  - {name: 主体, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 岗位, type: string, example: 村民小组组长, role: lead, aliases: [岗位名称, 职务名称, 职务], constraints: {required: true, maxLength: 60}}
  - {name: 人数, type: integer, unit: 人, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 标准, type: number, unit: 元, step: "0.01", example: "300.00", role: standard, aliases: [补贴标准, 报酬标准, 日标准, 月标准], constraints: {required: true, minimum: "0"}}
  - {name: 计算单位, type: string, example: 月, role: measure, constraints: {required: true, enum: [月, 工, 年, 次]}}
  - {name: 数量, type: number, step: "0.5", example: "3", role: quantity, aliases: [误工天数, 天数, 月数, 工数], description: 这一季度每人的月数或工数, constraints: {required: true, minimum: "0"}}
  - {name: 发放金额, type: number, unit: 元, step: "0.01", example: "5400.00", role: amount, aliases: [金额, 补贴金额, 应发金额, "金额(元)", 实发金额], constraints: {required: true, minimum: "0"}}
  - {name: 标准依据, type: string, example: 清溪镇发〔2025〕3 号, constraints: {maxLength: 60}}
  - {name: 备注, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 岗位, amount: 发放金额, notes: [人数, 标准, 数量]}
disclosure:
  category: finance
  question: 村干部和误工的人各领多少，按什么标准？
  layout: statement
  called: [误工补贴, 误工补助, 干部报酬, 干部工资, 干部补贴, 组长补贴]
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35, VC18-24, VC25-28], community: [RC25-34]}
  answers:
    pay:
      asked: [干部报酬和误工补贴一共发了多少钱]
      say: "干部报酬和误工补贴共发 {发放金额:sum}。"
      also:
        - {where: {计算单位: [月]}, having: 发放金额, top: 标准, say: "{岗位:list}每月 {标准}，是最高的一项。"}
        - {over: year, say: "共发 {发放金额:sum}。"}
      heading: 报酬和误工补贴共发
      figure: "发放金额:sum"
      lines: {title: 各岗位共领, by: 岗位, figure: "发放金额:sum", qualifiers: [{say: "{人数}"}, {rows: one, say: "每人 {数量}"}, {rows: several, say: "{count}合计"}, {rows: several, where: {计算单位: [月]}, say: "按月的每条 {数量:range}"}], also: [{rows: one, say: "每人每{计算单位} {标准}"}], out: true}
    salaries:
      question: 按月、按年领的报酬一共发了多少？
      asked: [村干部工资一共多少钱, 干部报酬一共发了多少钱, 干部待遇怎么样]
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
      asked: [干部一个月拿多少钱, 干部一个月工资多少, 干部一年拿多少钱, 干部一年工资多少]
      where: {计算单位: [月]}
      having: 发放金额
      top: 标准
      say: "{岗位:list}每月 {标准}，是最高的一项。"
      also:
        - {rows: each, where: {计算单位: [月]}, say: "{岗位}每人每月 {标准}。"}
        - {over: year, where: {计算单位: [月]}, say: "共发 {发放金额:sum}。"}
    post:
      question: "{岗位}拿多少钱？"
      asked: ["{岗位}一个月拿多少钱", "{岗位}一年拿多少钱", "{岗位}一年多少钱", "{岗位}的工资多少钱", "{岗位}一个月工资多少钱", "{岗位}一年工资多少钱", "{岗位}一个月多少钱", "{岗位}一个月开多少工资"]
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
      asked: ["{岗位}一年拿多少钱", "{岗位}一年多少钱", "{岗位}的工资多少钱", "{岗位}一年工资多少钱"]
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
      asked: ["{岗位}一个月拿多少钱", "{岗位}一年拿多少钱", "{岗位}一年多少钱", "{岗位}的工资多少钱", "{岗位}一个月工资多少钱"]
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
      asked: [误工费多少钱一天, 误工一天多少钱, 误工补贴多少钱, 一个工多少钱, 给村里干活一天给多少钱, 给村里做一天工给多少钱, 给村里做一天工多少钱, 做一天工给多少钱, 做一天工多少钱, 做一天小工给多少钱, 给村里出一天工给多少钱, 小工一天多少钱, 零工工钱]
      where: {计算单位: [工]}
      say: "按工算的是{岗位:list}，每个工 {标准:list}，共发 {发放金额:sum}。"
      also:
        - {where: {计算单位: [次]}, say: "另有按次算的{岗位:list}。"}
      heading: "每个工（{岗位:list}）"
      figure: 标准
  laws:
    product: {of: [人数, 标准, 数量], is: 发放金额}

# Community project grants. One round of community project grants: the total budget, and each applicant's
# score, amount requested and amount granted.
name: venture
title: 公益创投
description: 一轮公益创投：总预算、每个申报项目的得分、申请和资助金额
vocabulary: vocabulary/venture.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 2026 年社区公益创投, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 公布日, title: Published, type: date, example: "2026-04-24", role: date, constraints: {required: true}}
  - {name: 主办, title: Organiser, type: string, example: 河心社区居委会, constraints: {required: true, maxLength: 60}}
  - {name: 总预算, title: Total budget, type: number, unit: 元, step: "0.01", example: "60000.00", constraints: {required: true, minimum: "0"}}
  - {name: 申报数, title: Number of applications, type: integer, unit: 个, example: "7", constraints: {required: true, minimum: "0"}}
  - {name: 资助合计, title: Total granted, type: number, unit: 元, step: "0.01", example: "56000.00", constraints: {required: true, minimum: "0"}}
  - {name: 结余, title: Balance, type: number, unit: 元, step: "0.01", example: "4000.00", constraints: {required: true}}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # Item
  项目:
    title: 申报和资助
    fields:
      - {name: 名次, title: Rank, type: integer, example: "1", constraints: {required: true, minimum: "1"}}
      - {name: 项目, title: Item, type: string, example: 楼道里的课堂, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 申报单位, title: Applicant, type: string, example: 示范县青苗儿童服务社, constraints: {required: true, maxLength: 40}}
      - {name: 得分, title: Score, type: number, step: "0.1", example: "91.5", constraints: {required: true, minimum: "0", maximum: "100"}}
      - {name: 申请, title: Requested, type: number, unit: 元, step: "0.01", example: "20000.00", constraints: {required: true, minimum: "0"}}
      - {name: 资助, title: Granted, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {required: true, minimum: "0"}}
      - {name: 受益人数, title: People who benefited, type: integer, unit: 人, example: "60", constraints: {minimum: "0"}}
      # 未入选 = Not chosen, 未开始 = Not begun, 实施中 = Being carried out, 已结项 = Project closed,
      # 已终止 = Ended
      - {name: 进度, title: Progress, type: string, example: 实施中, constraints: {required: true, enum: [未入选, 未开始, 实施中, 已结项, 已终止]}}
    primaryKey: [项目]
    row: {title: 项目, outcome: 申报单位, amount: 资助, facts: [名次, 得分], state: 进度, unfinished: [未开始, 实施中], done: [已结项]}
disclosure:
  category: projects
  question: 公益创投的钱给了谁，为什么给它，办成了没有？
  layout: document
  cadence: event
  applies_to: [community, township, county]
  basis: {community: [RC25-34]}
  in_force: {part: 项目, ended: {进度: [已终止]}}
  answers:
    summary:
      say: "公益创投预算 {总预算}，资助合计 {资助合计}，结余 {结余}。"
      also:
        - {part: 项目, having: 资助, say: "给了{申报单位:list}。"}
      heading: 资助合计
      figure: 资助合计
  laws:
    counts: {rules: [{stated: 申报数, part: 项目}]}
    part_totals: {rules: [{stated: 资助合计, part: 项目, of: 资助}]}
    sums: {rules: [{is: 结余, of: [总预算], less: [资助合计]}]}
    budget: {rules: [{plan: 总预算, actual: 资助合计}, {part: 项目, plan: 申请, actual: 资助}]}
    ascending: {rules: [{part: 项目, column: 名次}]}
    repeated: {rules: [{part: 项目, columns: [名次]}]}

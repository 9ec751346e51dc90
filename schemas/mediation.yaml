# People's mediation. What kinds of dispute were mediated and how many days it took; the parties are not
# named.
name: mediation
title: 人民调解
description: 调解了哪类事、几天调成；不写当事人
vocabulary: vocabulary/mediation.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: "2026-01", constraints: {required: true, unique: true, pattern: "20[0-9]{2}-[0-9]{2,3}"}}
  - {name: 受理日, title: Date accepted, type: date, example: "2026-03-02", role: date, constraints: {required: true}}
  # 相邻用水 = Water use between neighbours, 地界 = Land boundary, 家庭赡养 = Support of family elders,
  # 邻里 = Neighbours, 宅基地 = Homestead land, 劳务报酬 = Pay for work, 损坏赔偿 = Compensation for damage,
  # 其他 = Other
  - {name: 类型, title: Type, type: string, example: 相邻用水, role: lead, words: [相邻用水, 地界, 家庭赡养, 邻里, 宅基地, 劳务报酬, 损坏赔偿, 其他], constraints: {required: true}}
  - {name: 调解员, title: Mediator, type: string, example: 人民调解员、退休教师, constraints: {required: true, maxLength: 200}}
  - {name: 地点, title: Place, type: string, example: 和事堂, constraints: {maxLength: 40}}
  # 调成 = Settled by mediation, 没有调成 = Not settled, 转送 = Referred elsewhere, 正在调 = Being mediated
  - {name: 结果, title: Result, type: string, example: 调成, role: category, constraints: {required: true, enum: [调成, 没有调成, 转送, 正在调]}}
  - {name: 办结日, title: Date closed, type: date, example: "2026-03-05"}
  - {name: 期限, title: Time limit, type: date, example: "2026-11-07"}
  - {name: 做法, title: What was done, type: string, example: 先量水，再排班, role: text, constraints: {maxLength: 200}}
primaryKey: [编号]
row: {title: 类型, outcome: 做法, notes: [受理日], state: 结果, unfinished: [正在调], done: [调成]}
disclosure:
  category: community
  question: 有了矛盾找谁调，调成了多少？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      counts: 件
      say: "调解的事，{结果:tally}。"
  laws:
    date_order: {rules: [{dates: [受理日, 办结日]}]}
    ageing: {rules: [{due: 期限, done: 办结日}]}
    requires: {rules: [{filled: [办结日], where: {结果: [调成, 没有调成, 转送]}}]}
    continuous: {rules: [{column: 编号}]}
    ascending: {rules: [{column: 受理日}]}
    in_period: {rules: [{dates: [受理日]}]}

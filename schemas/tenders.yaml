# Tenders and bids. A tender or comparison of bids: the ceiling price, who bid, how much they bid and who won.
name: tenders
title: 招标比选
description: 一次招标或比选：控制价、谁来报价、报了多少、选了谁
vocabulary: vocabulary/tenders.yaml
fields:
  - {name: 项目, title: Item, type: string, example: 三组道路硬化, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 项目号, title: Project number, type: string, example: "2026-02"}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  # 公开招标 = Open tender, 公开比选 = Open comparison of offers, 竞价 = Price bidding,
  # 询价 = Request for quotes, 其他 = Other
  - {name: 方式, title: Method, type: string, example: 公开比选, role: category, constraints: {required: true, enum: [公开招标, 公开比选, 竞价, 询价, 其他]}}
  - {name: 公告日, title: Announcement date, type: date, example: "2026-05-20", constraints: {required: true}}
  - {name: 报名截止, title: Entries close, type: date, example: "2026-05-28", constraints: {required: true}}
  - {name: 开标日, title: Bid opening date, type: date, example: "2026-06-03", role: date, constraints: {required: true}}
  - {name: 结果公示日, title: Date result was displayed, type: date, example: "2026-06-04", constraints: {required: true}}
  - {name: 合同签订日, title: Date contract was made, type: date, example: "2026-06-12"}
  - {name: 控制价, title: Ceiling price, type: number, unit: 元, step: "0.01", example: "132000.00", constraints: {required: true, minimum: "0"}}
  - {name: 报价家数, title: Number of bidders, type: integer, unit: 家, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 中选单位, title: Selected bidder, type: string, example: 川水建筑队, constraints: {required: true, maxLength: 60}}
  - {name: 中选价, title: Selected price, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {required: true, minimum: "0"}}
  - {name: 中选价大写, title: Selected price in words, type: string, example: 壹拾贰万陆仟元整, constraints: {maxLength: 60}}
  - {name: 合同价, title: Contract price, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {minimum: "0"}}
  - {name: 评选办法, title: How it is judged, type: string, example: 合格报价中价低者得, constraints: {required: true, maxLength: 60}}
  - {name: 到场监督, title: Supervisors present, type: string, example: 村务监督委员会 3 人、村民代表 5 人, constraints: {required: true, maxLength: 60}}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # Quoted price
  报价:
    title: 各家报价
    fields:
      - {name: 单位, title: Unit, type: string, example: 川水建筑队, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 报价, title: Quoted price, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {required: true, minimum: "0"}}
      # 合格 = Passed, 不合格 = Failed
      - {name: 是否合格, title: Qualified, type: string, example: 合格, constraints: {required: true, enum: [合格, 不合格]}}
      # 中选 = Selected, 未中选 = Not selected
      - {name: 结果, title: Result, type: string, example: 中选, constraints: {required: true, enum: [中选, 未中选]}}
      - {name: 原因, title: Reason, type: string, constraints: {maxLength: 100}}
    primaryKey: [单位]
    row: {title: 单位, amount: 报价, notes: [是否合格], facts: [原因], state: 结果, done: [中选]}
disclosure:
  category: projects
  question: 这个工程有几家来报价，为什么选了它？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  reminders:
    - {until: 报名截止, say: "{项目}接受报价"}
    - {on: 开标日, say: "{项目}开标，可以到场看"}
  answers:
    summary:
      question: "{项目}招标选了谁，多少钱？"
      say: "{项目}由{中选单位}中选，中选价 {中选价}。"
      also:
        - {say: "参加报价 {报价家数}。"}
        - {say: "控制价 {控制价}。"}
      heading: "{项目}中选价"
      figure: 中选价
      lines: {title: 各家报价, by: 单位, figure: 报价, part: 报价, qualifiers: [{say: "{结果}"}, {where: {是否合格: [不合格]}, say: "{是否合格}"}]}
  laws:
    counts: {rules: [{stated: 报价家数, part: 报价}]}
    sizes:
      rules:
        - {number: 报价家数, unit: 家, where: {方式: [公开招标]}, articles: {village: [BT17-28], community: [BT17-28]}}
        - {number: 报价家数, unit: 家, where: {方式: [公开比选, 竞价, 询价]}, articles: {village: [PR-quotes], community: [PR-quotes]}}
    date_order: {rules: [{dates: [公告日, 报名截止, 开标日, 结果公示日, 合同签订日]}]}
    budget:
      rules:
        - {plan: 控制价, actual: 中选价, unless_let: [项目, 评选办法]}
        - {plan: 中选价, actual: 合同价, unless_let: [项目, 评选办法]}
    in_words: {rules: [{number: 中选价, words: 中选价大写}]}
    reference:
      rules:
        - {column: 中选单位, item: tenders, other_part: 报价, other_where: {结果: [中选]}, to: 单位}
        - {column: 中选价, item: tenders, other_part: 报价, other_where: {结果: [中选]}, to: 报价}
        - {column: 项目号, item: projects, to: 项目号}
        - {column: 合同价, item: projects, to: 合同价}
    requires: {rules: [{part: 报价, filled: [原因], where: {是否合格: [不合格]}}]}

name: tenders
title: 招标比选
description: 一次招标或比选：控制价、谁来报价、报了多少、选了谁
fields:
  - {name: 项目, type: string, example: 三组道路硬化, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 项目号, type: string, example: "2026-02"}
  - {name: 主体, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 方式, type: string, example: 公开比选, role: category, constraints: {required: true, enum: [公开招标, 公开比选, 竞价, 询价, 其他]}}
  - {name: 公告日, type: date, example: "2026-05-20", constraints: {required: true}}
  - {name: 报名截止, type: date, example: "2026-05-28", constraints: {required: true}}
  - {name: 开标日, type: date, example: "2026-06-03", role: date, constraints: {required: true}}
  - {name: 结果公示日, type: date, example: "2026-06-04", constraints: {required: true}}
  - {name: 合同签订日, type: date, example: "2026-06-12"}
  - {name: 控制价, type: number, unit: 元, step: "0.01", example: "132000.00", aliases: [最高限价], constraints: {required: true, minimum: "0"}}
  - {name: 报价家数, type: integer, unit: 家, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 中选单位, type: string, example: 川水建筑队, constraints: {required: true, maxLength: 60}}
  - {name: 中选价, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {required: true, minimum: "0"}}
  - {name: 中选价大写, type: string, example: 壹拾贰万陆仟元整, constraints: {maxLength: 60}}
  - {name: 合同价, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {minimum: "0"}}
  - {name: 评选办法, type: string, example: 合格报价中价低者得, constraints: {required: true, maxLength: 60}}
  - {name: 到场监督, type: string, example: 村务监督委员会 3 人、村民代表 5 人, constraints: {required: true, maxLength: 60}}
  - {name: 说明, type: string, role: text, constraints: {maxLength: 400}}
parts:
  报价:
    title: 各家报价
    fields:
      - {name: 单位, type: string, example: 川水建筑队, role: lead, constraints: {required: true, maxLength: 40}}
      - {name: 报价, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {required: true, minimum: "0"}}
      - {name: 是否合格, type: string, example: 合格, constraints: {required: true, enum: [合格, 不合格]}}
      - {name: 结果, type: string, example: 中选, constraints: {required: true, enum: [中选, 未中选]}}
      - {name: 原因, type: string, constraints: {maxLength: 100}}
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
      asked: ["{项目}是谁中标的", 招标结果, 工程有几家报价]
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

# Matters consulted on. Matters discussed: who raised them, who took part, what was agreed, and whether it was
# carried out.
name: consultation
title: 协商事项
description: 协商过的事：谁提的、谁来商量、怎么说定、落实没有
vocabulary: vocabulary/consultation.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: "2026-01", constraints: {required: true, unique: true, pattern: "20[0-9]{2}-[0-9]{2}"}}
  # 制度建设 = Rule making, 公共事务和公益事业 = Public affairs and public welfare,
  # 村（居）务管理 = Village (residents') affairs management, 其他 = Other
  - {name: 类别, title: Category, type: string, example: 公共事务和公益事业, role: category, words: [制度建设, 公共事务和公益事业, 村（居）务管理, 其他], constraints: {required: true}}
  - {name: 事项, title: Matter, type: string, example: 电动车充电棚建在哪里, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 提出, title: Raised by, type: string, example: 四组村民八人, constraints: {required: true, maxLength: 200}}
  - {name: 参加方, title: Parties, type: string, example: 四组村民代表、供电所、村委会, constraints: {required: true, maxLength: 200}}
  - {name: 通知日, title: Notice date, type: date, example: "2026-05-06", constraints: {required: true}}
  - {name: 协商日, title: Consultation date, type: date, example: "2026-05-17", role: date, constraints: {required: true}}
  - {name: 参加人数, title: Participants, type: integer, unit: 人, example: "21", constraints: {required: true, minimum: "0"}}
  - {name: 商定, title: Agreed, type: string, example: 建在晒坝东头，电费自付, role: text, constraints: {required: true, maxLength: 400}}
  # 已落实 = Carried out, 正在落实 = Being carried out, 提请会议表决 = Put to a vote at a meeting,
  # 没有谈成 = No agreement
  - {name: 落实, title: Carried out, type: string, example: 已落实, constraints: {required: true, enum: [已落实, 正在落实, 提请会议表决, 没有谈成]}}
  - {name: 落实日, title: Date carried out, type: date, example: "2026-07-20"}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
primaryKey: [编号]
row: {title: 事项, outcome: 商定, notes: [协商日], facts: [参加人数], state: 落实, unfinished: [正在落实, 提请会议表决], done: [已落实]}
disclosure:
  category: community
  question: 大家商量过什么，说定的事办了没有？
  layout: register
  cadence: yearly
  updated_quarterly: [village]
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-33, VC25-35], community: [RC25-32, RC25-34]}
  answers:
    summary:
      counts: 件
      say: "商量的事，{落实:tally}。"
  laws:
    requires: {rules: [{filled: [落实日], where: {落实: [已落实]}}, {filled: [说明], where: {落实: [正在落实, 没有谈成]}}]}
    date_order: {rules: [{dates: [通知日, 协商日, 落实日]}]}

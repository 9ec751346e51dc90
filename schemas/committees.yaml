name: committees
title: 下属委员会
description: 村（居）民委员会下设的各委员会：谁负责、几个人、管什么
fields:
  - {name: 委员会, type: string, example: 人民调解委员会, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  - {name: 主任, type: string, example: 村委会副主任, constraints: {required: true, maxLength: 40}}
  - {name: 成员数, type: integer, unit: 人, example: "5", constraints: {required: true, minimum: "1"}}
  - {name: 成员来自, type: string, example: 退休教师、妇女代表、老党员, constraints: {required: true, maxLength: 200}}
  - {name: 管什么, type: string, example: 邻里、地界、赡养等纠纷, role: text, constraints: {required: true, maxLength: 200}}
  - {name: 成立日, type: date, example: "2026-05-12", role: date, constraints: {required: true}}
  - {name: 找他们, type: string, example: 和事堂，每周三上午, constraints: {maxLength: 60}}
primaryKey: [委员会]
row: {title: 委员会, outcome: 管什么, facts: [找他们]}
disclosure:
  category: election
  question: 调解、治安、卫生这些事，分别找哪个委员会？
  layout: roster
  cadence: standing
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-9, VC25-35], community: [RC25-34]}
  answers:
    summary:
      asked: [村里有哪些委员会, 治安卫生找哪个委员会]
      say: "可以找{委员会:list}。"
  laws:
    sizes: {rules: [{number: 成员数, where: {委员会: [人民调解委员会]}, articles: {village: [PM10-8], community: [PM10-8]}}]}

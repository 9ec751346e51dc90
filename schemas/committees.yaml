# Subcommittees. Committees under the villagers' (residents') committee: who is in charge, how many members
# they have, and what they handle.
name: committees
title: 下属委员会
description: 村（居）民委员会下设的各委员会：谁负责、几个人、管什么
vocabulary: vocabulary/committees.yaml
fields:
  - {name: 委员会, title: Committee, type: string, example: 人民调解委员会, role: lead, constraints: {required: true, unique: true, maxLength: 60}}
  - {name: 主任, title: Chair, type: string, example: 村委会副主任, constraints: {required: true, maxLength: 40}}
  - {name: 成员数, title: Number of members, type: integer, unit: 人, example: "5", constraints: {required: true, minimum: "1"}}
  - {name: 成员来自, title: Members from, type: string, example: 退休教师、妇女代表、老党员, constraints: {required: true, maxLength: 200}}
  - {name: 管什么, title: What it handles, type: string, example: 邻里、地界、赡养等纠纷, role: text, constraints: {required: true, maxLength: 200}}
  - {name: 成立日, title: Date formed, type: date, example: "2026-05-12", role: date, constraints: {required: true}}
  - {name: 找他们, title: How to reach them, type: string, example: 和事堂，每周三上午, constraints: {maxLength: 60}}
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
      say: "可以找{委员会:list}。"
  laws:
    sizes: {rules: [{number: 成员数, where: {委员会: [人民调解委员会]}, articles: {village: [PM10-8], community: [PM10-8]}}]}

# Village affairs supervision committee. Members, terms and work record of the supervision committee.
name: supervision_committee
title: 村务监督委员会
description: 监督委员会的成员、任期和履职记录
vocabulary: vocabulary/supervision_committee.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村村务监督委员会, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 推选日, title: Date chosen, type: date, example: "2026-04-18", role: date, constraints: {required: true}}
  - {name: 成员数, title: Number of members, type: integer, unit: 人, example: "3", constraints: {required: true, minimum: "1"}}
  - {name: 任期, title: Term, type: string, example: 2026 年 4 月至 2031 年 4 月, constraints: {required: true, maxLength: 200}}
  - {name: 任期起, title: Term from, type: date, example: "2026-04-18"}
  - {name: 任期止, title: Term to, type: date, example: "2031-04-17"}
  - {name: 推选, title: Chosen by, type: string, example: 村民会议, constraints: {required: true, maxLength: 200}}
  - {name: 找得到人的时间, title: When to find them, type: string, constraints: {maxLength: 200}}
parts:
  # Members
  成员:
    title: 成员
    fields:
      - {name: 职务, title: Post, type: string, example: 主任, constraints: {required: true, maxLength: 200}}
      - {name: 姓名, title: Name, type: string, example: 甲某某, role: lead, constraints: {required: true, maxLength: 20}}
      - {name: 特长, title: Skills, type: string, example: 会计, constraints: {maxLength: 40}}
      # 是 = Yes, 否 = No
      - {name: 与村（居）委会成员近亲属, title: Close relative of committee member, type: string, example: 否, constraints: {required: true, enum: [是, 否]}}
    primaryKey: [姓名]
    row: {title: 姓名, notes: [职务, 特长]}
  # Work record
  履职:
    title: 履职记录
    fields:
      - {name: 日期, title: Date, type: date, example: "2026-05-08", role: date, constraints: {required: true}}
      - {name: 事项, title: Matter, type: string, example: 审 4 月份账, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 提出意见, title: Comments raised, type: integer, unit: 条, example: "2", constraints: {required: true, minimum: "0"}}
      - {name: 已改, title: Corrected, type: integer, unit: 条, example: "2", constraints: {required: true, minimum: "0"}}
      - {name: 结果, title: Result, type: string, role: text, constraints: {maxLength: 200}}
    primaryKey: [日期, 事项]
    row: {title: 事项, outcome: 结果, notes: [日期], facts: [提出意见, 已改]}
disclosure:
  category: supervision
  question: 谁在替我们看账，看出了什么？
  layout: document
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-32, VC18-30, VC25-37, VC25-35], community: [RC25-36, RC25-34]}
  in_force: {from: 任期起, to: 任期止}
  answers:
    summary:
      time: record
      say: "监督委员会有 {成员数}，任期：{任期}。"
      also:
        - {part: 履职, say: "履职记录里提出意见 {提出意见:sum}，已改 {已改:sum}。"}
      lines: {title: 成员, by: 姓名, note: "{职务:list}", part: 成员}
  laws:
    counts: {rules: [{stated: 成员数, part: 成员}]}
    terms: {rules: [{from: 任期起, to: 任期止, articles: {village: [VC25-37-term], community: [RC25-36-term]}}]}
    same_term: {rules: [{from: 任期起, to: 任期止, item: election, other_from: 任期起, other_to: 任期止, other_where: {类型: [换届]}, articles: {village: [VC25-37-term], community: [RC25-36-term]}}]}
    sizes: {rules: [{part: 成员, articles: {village: [SD18-14]}}, {part: 成员, articles: {village: [PR-supervisors]}}]}
    forbidden: {rules: [{part: 成员, where: {与村（居）委会成员近亲属: [是]}, articles: {village: [VC18-32-relatives, VC25-37-relatives], community: [RC25-36-relatives]}}]}
    limits: {rules: [{part: 履职, less: 已改, more: 提出意见}]}

# Election meeting. How the election meeting went: choosing staff, candidates' speeches, calling and counting
# votes, and announcing the result on the spot.
name: election_meeting
title: 选举大会
description: 选举大会的过程：推选工作人员、竞职发言、唱票计票和当场公布
vocabulary: vocabulary/election_meeting.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 第十二届村民委员会选举大会, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 大会日期, title: Meeting date, type: date, example: "2026-04-18", role: date, constraints: {required: true}}
  - {name: 公布日期, title: Date published, type: date, example: "2026-04-18", constraints: {required: true}}
  - {name: 会场, title: Venue, type: string, example: 村委会坝子, constraints: {required: true, maxLength: 200}}
  - {name: 秘密写票处, title: Secret ballot booths, type: integer, unit: 处, example: "4", constraints: {minimum: "0"}}
  - {name: 工作人员数, title: Number of staff, type: integer, unit: 人, example: "9", constraints: {required: true, minimum: "0"}}
  - {name: 主持, title: Presided by, type: string, example: 村民选举委员会, constraints: {required: true, maxLength: 200}}
parts:
  # Agenda
  议程:
    title: 大会议程
    fields:
      # 清点人数 = Counting those present, 推选工作人员 = Choosing staff, 竞职发言 = Candidates' speeches,
      # 领票投票 = Collecting ballots and voting, 公开唱票计票 = Calling and counting votes in public,
      # 当场公布 = Announcing on the spot
      - {name: 环节, title: Part of the meeting, type: string, example: 清点人数, role: stage, constraints: {required: true, enum: [清点人数, 推选工作人员, 竞职发言, 领票投票, 公开唱票计票, 当场公布]}}
      - {name: 日期, title: Date, type: date, example: "2026-04-18", role: date, constraints: {required: true}}
      - {name: 说明, title: Note, type: string, example: 主持人报告登记选民和到会人数, constraints: {maxLength: 200}}
    primaryKey: [环节]
  # Candidates' speeches
  发言:
    title: 竞职发言
    fields:
      - {name: 次序, title: Order, type: integer, example: "1", constraints: {required: true, minimum: "1"}}
      - {name: 候选人, title: Candidates, type: string, example: 甲某某, role: lead, constraints: {required: true, maxLength: 20}}
      - {name: 竞选职务, title: Post sought, type: string, example: 主任, constraints: {required: true, maxLength: 200}}
      - {name: 承诺, title: Pledge, type: string, example: 每月二十日在院坝会上说账, role: text, constraints: {required: true, maxLength: 200}}
    primaryKey: [次序]
    row: {title: 候选人, outcome: 承诺, facts: [竞选职务]}
  # Staff
  工作人员:
    title: 工作人员
    fields:
      - {name: 岗位, title: Position, type: string, example: 唱票员, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 来自, title: Comes from, type: string, example: 一组村民代表, constraints: {required: true, maxLength: 200}}
      - {name: 会场, title: Venue, type: string, example: 中心会场, constraints: {required: true, maxLength: 200}}
      # 是 = Yes, 否 = No
      - {name: 候选人或近亲属, title: Candidate or close relative, type: string, example: 否, constraints: {enum: [是, 否]}}
    primaryKey: [岗位, 来自, 会场]
    row: {title: 岗位, notes: [来自, 会场]}
disclosure:
  category: election
  question: 选举那天是怎样开会、唱票、计票和公布结果的？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-18, VC25-35], community: [RC25-17, RC25-34]}
  reminders:
    - {on: 大会日期, say: "{名称}"}
  answers:
    summary:
      say: "选举大会：{大会日期}。"
      also:
        - {say: "会场：{会场}。"}
        - {say: "结果公布日是{公布日期}。"}
  laws:
    stages: {part: 议程, stage: 环节, date: 日期, order: [清点人数, 推选工作人员, 竞职发言, 领票投票, 公开唱票计票, 当场公布]}
    date_order: {rules: [{dates: [大会日期, 公布日期]}]}
    counts: {rules: [{stated: 工作人员数, part: 工作人员}]}
    requires: {rules: [{above_zero: [秘密写票处], articles: {village: [VC18-15-booth, VC25-18-booth], community: [RC25-19-booth]}}]}
    forbidden: {rules: [{part: 工作人员, where: {候选人或近亲属: [是]}, articles: {village: [PR-tellers], community: [PR-tellers]}}]}

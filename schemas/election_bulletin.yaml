# Weekly election bulletin. Weekly progress during the election: how far each village has got and what comes
# next.
name: election_bulletin
title: 选举周报
description: 换届期间每周的进度：各村走到哪一步，还要做什么
vocabulary: vocabulary/election_bulletin.yaml
fields:
  - {name: 周, title: Week, type: integer, example: "1", role: number, constraints: {required: true, minimum: "1"}}
  - {name: 起, title: From, type: date, example: "2026-03-09", constraints: {required: true}}
  - {name: 止, title: To, type: date, example: "2026-03-15", role: date, constraints: {required: true}}
  - {name: 村, title: Village, type: string, example: 青石村, role: lead, constraints: {required: true, maxLength: 60}}
  # 准备 = Preparation, 推选选举委员会 = Choosing the election committee, 选民登记 = Voter registration,
  # 提名候选人 = Nominating candidates, 投票选举 = Voting, 另行选举 = Further election,
  # 交接备案 = Handover and filing
  - {name: 阶段, title: Stage, type: string, example: 推选选举委员会, role: category, words: [准备, 推选选举委员会, 选民登记, 提名候选人, 投票选举, 另行选举, 交接备案], constraints: {required: true}}
  - {name: 本周完成, title: Done this week, type: string, example: 推选出选举委员会七人, constraints: {required: true, maxLength: 200}}
  - {name: 下周要做, title: To do next week, type: string, example: 选民登记, constraints: {maxLength: 200}}
primaryKey: [周, 村]
row: {title: 村, outcome: 本周完成, notes: [止], state: 阶段}
disclosure:
  category: election
  question: 换届这一周走到哪一步了？
  layout: register
  cadence: event
  applies_to: [township]
  basis: {}
  answers:
    summary:
      top: 止
      say: "到{止}的一周，在办{阶段:list}。"
  laws:
    date_order: {rules: [{dates: [起, 止]}]}
    continuous: {rules: [{column: 周, by: [村]}]}
    ascending: {rules: [{column: 起, by: [村]}, {column: 阶段, by: [村]}]}

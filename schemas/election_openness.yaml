name: election_openness
title: 选举九个公开
description: 一次选举应当让选民看到的九件事，各在哪一天、哪里公开
fields:
  - {name: 名称, type: string, example: 第十二届村民委员会换届选举九个公开, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 选举日, type: date, example: "2026-04-18", role: date, constraints: {required: true}}
  - {name: 公开主体, type: string, example: 村民选举委员会, constraints: {required: true, maxLength: 200}}
  - {name: 查询, type: string, example: 村委会公开栏, constraints: {maxLength: 200}}
parts:
  公开:
    title: 九个公开
    fields:
      - {name: 事项, type: string, example: 选举日, role: stage, constraints: {required: true, enum: [选举日, 选举委员会名单, 选民名单, 职数和资格条件, 提名办法, 候选人名单, 投票时间地点和方式, 工作人员名单, 选举结果]}}
      - {name: 公开日, type: date, example: "2026-03-15", role: date, constraints: {required: true}}
      - {name: 地点, type: string, example: 村委会公开栏, constraints: {required: true, maxLength: 60}}
      - {name: 说明, type: string, example: 选举日公告, constraints: {maxLength: 200}}
    primaryKey: [事项]
disclosure:
  category: election
  question: 换届的九件大事，哪一天贴出来的，贴在哪里？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-18, VC25-35], community: [RC25-17, RC25-34]}
  answers:
    summary:
      asked: [换届公开了哪些事, 选民名单哪天贴的]
      part: 公开
      say: "从{公开日:smallest}到{公开日:largest}陆续贴出。"
      also:
        - {part: 公开, say: "贴在：{地点:list}。"}
  laws:
    stages: {part: 公开, stage: 事项, date: 公开日, order: [选举日, 选举委员会名单, 选民名单, 职数和资格条件, 提名办法, 候选人名单, 投票时间地点和方式, 工作人员名单, 选举结果]}

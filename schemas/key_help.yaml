# Priority help. When cases of hardship identified by the village were discussed, acted on and closed; only
# case numbers are shown, with no identities or causes.
name: key_help
title: 重点帮扶
description: 主动发现的困难情况何时研究、何时落实、何时办结；只编号，不登记任何人的身份和困难原因
vocabulary: vocabulary/key_help.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: B-2026-01, constraints: {required: true, unique: true, pattern: "B-[0-9]{4}-[0-9]{2}"}}
  - {name: 发现日, title: Date found, type: date, example: "2026-02-10", role: date, constraints: {required: true}}
  # 网格走访 = Grid visit, 本人申请 = Own application, 邻里反映 = Reported by neighbours,
  # 部门推送 = Passed on by a department, 电话求助 = Phone call for help
  - {name: 发现途径, title: How found, type: string, example: 网格走访, role: category, words: [网格走访, 本人申请, 邻里反映, 部门推送, 电话求助], constraints: {required: true}}
  - {name: 帮扶事项, title: Help given, type: string, example: 落实一名联系人，每周上门一次, role: lead, constraints: {required: true, maxLength: 80}}
  # 政策申请 = Applying for benefits, 生活照料 = Daily care, 就业帮助 = Help finding work,
  # 就学帮助 = Help with schooling, 住房修缮 = House repairs, 应急救助 = Emergency aid, 其他 = Other
  - {name: 帮扶方式, title: Kind of help, type: string, example: 生活照料, words: [政策申请, 生活照料, 就业帮助, 就学帮助, 住房修缮, 应急救助, 其他], constraints: {required: true}}
  - {name: 责任, title: In charge, type: string, example: 村妇联, constraints: {required: true}}
  - {name: 研究日, title: Date discussed, type: date, example: "2026-02-12"}
  - {name: 落实日, title: Date carried out, type: date, example: "2026-02-14"}
  - {name: 办结日, title: Date closed, type: date, example: "2026-05-20"}
  # 已办结 = Closed, 帮扶中 = Being helped, 核查中 = Being checked
  - {name: 状态, title: Status, type: string, example: 已办结, role: stage, constraints: {required: true, enum: [已办结, 帮扶中, 核查中]}}
primaryKey: [编号]
row: {title: 帮扶事项, notes: [发现日], facts: [落实日], state: 状态, unfinished: [帮扶中, 核查中], done: [已办结]}
disclosure:
  category: welfare
  question: 村里发现有困难的人家后，多久帮上的？
  layout: register
  cadence: yearly
  updated_quarterly: [village]
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      counts: 件
      say: "帮扶的事，{状态:tally}。"
  laws:
    date_order: {rules: [{dates: [发现日, 研究日, 落实日, 办结日]}]}
    requires: {rules: [{filled: [办结日], where: {状态: [已办结]}}, {filled: [研究日], where: {状态: [已办结, 帮扶中]}, articles: {village: [VC25-28]}}]}
    continuous: {rules: [{column: 编号}]}
    in_period: {rules: [{dates: [发现日]}]}

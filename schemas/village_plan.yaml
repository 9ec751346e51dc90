# Development plan. Long-term and annual plans of the village (community): how they were approved, and how far
# each item has got.
name: village_plan
title: 发展规划
description: 村（社区）的规划和年度计划：怎样表决通过，每项做到哪里
vocabulary: vocabulary/village_plan.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村 2026 至 2030 年发展规划, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 通过日, title: Date passed, type: date, example: "2026-09-06", role: date, constraints: {required: true}}
  - {name: 公布日, title: Published, type: date, example: "2026-09-10", constraints: {required: true}}
  - {name: 起, title: From, type: date, example: "2026-09-01"}
  - {name: 止, title: To, type: date, example: "2030-12-31"}
  - {name: 任务数, title: Number of tasks, type: integer, unit: 项, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 主要内容, title: Main content, type: string, role: text, constraints: {maxLength: 2000}}
parts:
  # Tasks
  任务:
    title: 任务
    fields:
      - {name: 任务, title: Tasks, type: string, example: 三组道路硬化, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 牵头, title: Led by, type: string, example: 村委会副主任, constraints: {required: true, maxLength: 40}}
      - {name: 完成时限, title: To be finished by, type: date, example: "2026-11-30", role: date, constraints: {required: true}}
      - {name: 投资, title: Investment, type: number, unit: 元, step: "0.01", example: "46000.00", constraints: {minimum: "0"}}
      - {name: 进度, title: Progress, type: integer, unit: "%", example: "60", constraints: {minimum: "0", maximum: "100"}}
      # 未开始 = Not begun, 正在做 = Being done, 已完成 = Done so far, 已调整 = Adjusted
      - {name: 状态, title: Status, type: string, example: 正在做, role: category, constraints: {required: true, enum: [未开始, 正在做, 已完成, 已调整]}}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [任务]
    row: {title: 任务, outcome: 说明, facts: [完成时限, 进度], state: 状态, unfinished: [未开始, 正在做], done: [已完成]}
  # Vote
  表决:
    title: 表决
    fields:
      # 村民会议 = Villagers' assembly, 村民代表会议 = Villagers' representatives' meeting,
      # 居民会议 = Residents' assembly, 居民代表会议 = Residents' representatives' meeting
      - {name: 会议, title: Meeting, type: string, example: 村民代表会议, role: body, constraints: {required: true, enum: [村民会议, 村民代表会议, 居民会议, 居民代表会议]}}
      - {name: 日期, title: Date, type: date, example: "2026-06-26", role: date, constraints: {required: true}}
      - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "42", role: members, constraints: {required: true, minimum: "1"}}
      - {name: 实到, title: Present, type: integer, unit: 人, example: "39", role: present, constraints: {required: true, minimum: "0"}}
      - {name: 同意, title: In favour, type: integer, unit: 人, example: "36", role: "yes", constraints: {required: true, minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 人, example: "2", role: "no", constraints: {required: true, minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "1", role: abstained, constraints: {required: true, minimum: "0"}}
    primaryKey: [会议, 日期]
    row: {title: 会议, notes: [日期], facts: [应到, 实到, 同意, 反对, 弃权]}
disclosure:
  category: projects
  question: 村里这几年打算做什么，做到哪一步了？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-24, VC18-30, VC25-28, VC25-35], community: [RC25-29, RC25-34]}
  in_force: {from: 起, to: 止}
  answers:
    summary:
      counts: 项
      part: 任务
      say: "规划的事，{状态:tally}。"
      also:
        - {part: 任务, say: "打算做：{任务:list}。"}
        - {part: 任务, say: "计划投资 {投资:sum}。"}
  laws:
    majority: {votes: 表决}
    counts: {rules: [{stated: 任务数, part: 任务}]}
    date_order: {rules: [{dates: [通过日, 公布日]}, {dates: [起, 止]}]}
    ageing: {rules: [{part: 任务, due: 完成时限, where: {状态: [未开始, 正在做]}}]}
    requires: {rules: [{part: 任务, filled: [说明], where: {状态: [已调整]}}]}

# Local organisations' pledges. What local organisations pledged at the joint meeting, when it was due, and
# whether it was done.
name: joint_building
title: 共建认领
description: 驻区单位在联席会议上认领了什么、约定何时完成、做成没有
vocabulary: vocabulary/joint_building.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: G-2026-01, constraints: {required: true, unique: true, pattern: "G-[0-9]{4}-[0-9]{2}"}}
  - {name: 单位, title: Unit, type: string, example: 白云镇卫生院, role: entity, constraints: {required: true, maxLength: 40}}
  - {name: 认领事项, title: Pledged matter, type: string, example: 每季度到社区义诊一次, role: lead, constraints: {required: true, maxLength: 80}}
  - {name: 对应需求, title: Need it answers, type: string, example: X-2026-02}
  - {name: 认领日, title: Pledge date, type: date, example: "2026-02-26", role: date, constraints: {required: true}}
  - {name: 约定完成日, title: Agreed finish date, type: date, example: "2026-11-30", constraints: {required: true}}
  - {name: 完成日, title: Date finished, type: date}
  # 已完成 = Done so far, 进行中 = In progress, 未履行 = Not honoured, 已退回 = Returned
  - {name: 状态, title: Status, type: string, example: 进行中, role: stage, constraints: {required: true, enum: [已完成, 进行中, 未履行, 已退回]}}
  - {name: 结果, title: Result, type: string, example: 已来 3 次, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 认领事项, outcome: 结果, notes: [单位], state: 状态, unfinished: [进行中, 未履行], done: [已完成]}
disclosure:
  category: community
  question: 驻区单位答应办的事，办成了没有？
  layout: register
  cadence: yearly
  applies_to: [community]
  basis: {community: [RC25-34]}
  in_force: {ended: {状态: [已退回]}}
  answers:
    summary:
      counts: 件
      time: record
      say: "驻区单位认领的事，{状态:tally}。"
  laws:
    date_order: {rules: [{dates: [认领日, 约定完成日]}, {dates: [认领日, 完成日]}]}
    ageing: {rules: [{due: 约定完成日, done: 完成日, where: {状态: [进行中, 未履行]}}]}
    requires: {rules: [{filled: [完成日], where: {状态: [已完成]}}]}
    reference: {rules: [{column: 对应需求, item: needs, to: 编号}]}
    continuous: {rules: [{column: 编号}]}

# Legal education. The topics, number of sessions and attendance for law lectures, ethics talks, legal advice
# and similar activities.
name: law_popularisation
title: 普法活动
description: 法治讲座、道德讲堂、法律咨询等活动的主题、场次和人次
vocabulary: vocabulary/law_popularisation.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村 2026 年普法活动, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 场次, title: Sessions, type: integer, unit: 场, example: "6", constraints: {required: true, minimum: "0"}}
  - {name: 人次, title: Attendances, type: integer, unit: 人次, example: "284", constraints: {required: true, minimum: "0"}}
  - {name: 说明, title: Note, type: string, example: 法律明白人由村民小组推荐, role: text, constraints: {maxLength: 400}}
parts:
  # Activities
  活动:
    title: 活动
    fields:
      - {name: 日期, title: Date, type: date, example: "2026-03-15", role: date, constraints: {required: true}}
      - {name: 主题, title: Theme, type: string, example: 消费维权和假冒农资, role: lead, constraints: {required: true, maxLength: 60}}
      # 讲座 = Lecture, 院坝会 = Yard meeting, 道德讲堂 = Ethics talk, 居民论坛 = Residents' forum,
      # 文艺演出 = Cultural performance, 法律咨询 = Legal advice, 以案释法 = Law through cases
      - {name: 形式, title: Format, type: string, example: 院坝会, role: category, words: [讲座, 院坝会, 道德讲堂, 居民论坛, 文艺演出, 法律咨询, 以案释法], constraints: {required: true}}
      - {name: 主讲, title: Speaker, type: string, example: 村法律顾问, constraints: {required: true}}
      - {name: 地点, title: Place, type: string, example: 村委会坝子, constraints: {required: true}}
      - {name: 人次, title: Attendances, type: integer, unit: 人次, example: "46", constraints: {required: true, minimum: "0"}}
    primaryKey: [日期, 主题]
    row: {title: 主题, notes: [日期, 形式, 人次]}
disclosure:
  category: services
  question: 今年讲了哪些法，讲了几场，多少人听？
  layout: document
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  document: true
  answers:
    summary:
      say: "普法活动 {场次}，参加 {人次}。"
      also:
        - {part: 活动, say: "讲了：{主题:list}。"}
  laws:
    counts: {rules: [{stated: 场次, part: 活动}]}
    part_totals: {rules: [{stated: 人次, part: 活动, of: 人次}]}
    in_period: {rules: [{part: 活动, dates: [日期]}]}

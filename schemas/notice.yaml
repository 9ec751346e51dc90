# Notices. Things people need to know in good time.
name: notice
title: 通知公告
description: 需要及时告知的事项
vocabulary: vocabulary/notice.yaml
fields:
  - {name: 标题, title: Title, type: string, example: 三组蓄水池清淤停水通知, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 日期, title: Date, type: date, example: "2026-08-03", role: date, constraints: {required: true}}
  - {name: 发布, title: Issued by, type: string, example: 村民委员会, constraints: {required: true}}
  - {name: 文号, title: Document number, type: string, optional: true, description: 原文有才写，如「青村发〔2026〕7号」, constraints: {maxLength: 40}}
  - {name: 截止日, title: End date, type: date, example: "2026-08-20", description: 要村民在哪天以前报名、办理或来开会的，写那一天；首页会提前告诉大家}
  - {name: 举行日, title: Day of the event, type: date, role: event_day, optional: true, description: 开会、停水、体检这样的事在哪一天}
  - {name: 变更, title: Changes, type: string, role: changes, optional: true, description: 这一份改了以前的哪一份通知或决议, constraints: {maxLength: 200}}
  - {name: 正文, title: Text, type: string, example: 8 月 5 日上午停水清淤，请提前备水。, role: text, constraints: {required: true, maxLength: 4000}}
disclosure:
  document: true
  category: affairs
  question: 最近有什么事要知道？
  layout: document
  cadence: event
  applies_to: [village, community, township, county]
  reminders:
    - {until: 截止日, say: "{标题}"}
    - {"on": 举行日, say: "{标题}"}
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    notice:
      question: "{标题}"
      say: "{span}，{发布}发出通知：{标题}。"
      also:
        - {say: "日子定在{举行日}。"}
        - {say: "截止日是{截止日}。"}

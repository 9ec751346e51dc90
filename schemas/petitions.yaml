# Requests from the public. Requests from the public: when each was accepted, who handles it, when it was
# answered and whether it was resolved; the person who made it is not recorded.
name: petitions
title: 群众诉求办理
description: 群众提出的诉求，何时受理、谁承办、何时答复、办成没有；不登记提出人
vocabulary: vocabulary/petitions.yaml
fieldsMatch: superset
fields:
  - {name: 编号, title: Reference, type: string, example: Q-2026-001, constraints: {required: true, unique: true, pattern: "Q-[0-9]{4}-[0-9]{3}"}}
  - {name: 受理日, title: Date accepted, type: date, example: "2026-03-04", role: date, constraints: {required: true}}
  # 来信 = Letter, 来访 = Visit, 电话 = Phone, 微信 = WeChat, 网络 = Online, 院坝会 = Yard meeting,
  # 入户走访 = Home visit
  - {name: 渠道, title: Channel, type: string, example: 来访, role: category, words: [来信, 来访, 电话, 微信, 网络, 院坝会, 入户走访], constraints: {required: true}}
  # 道路交通 = Roads and traffic, 饮水灌溉 = Drinking water and irrigation,
  # 环境卫生 = Environment and sanitation, 用电通信 = Electricity and telecoms, 政策咨询 = Policy advice,
  # 公共设施 = Public facilities, 财务 = Finance, 其他 = Other
  - {name: 类别, title: Category, type: string, example: 道路交通, words: [道路交通, 饮水灌溉, 环境卫生, 用电通信, 政策咨询, 公共设施, 财务, 其他], constraints: {required: true}}
  - {name: 诉求, title: Request, type: string, example: 二组机耕道塌方，农机过不去, role: lead, constraints: {required: true, maxLength: 80}}
  - {name: 承办, title: Done by, type: string, example: 村委会, constraints: {required: true}}
  - {name: 限办日, title: Due date, type: date, example: "2026-03-07"}
  - {name: 答复日, title: Date answered, type: date, example: "2026-03-06", role: answered}
  # 已办结 = Closed, 已答复 = Answered, 办理中 = Being handled, 转上级办理 = Passed to a higher level,
  # 不能办已说明 = Cannot be done, reason given
  - {name: 结果, title: Result, type: string, example: 已办结, role: stage, constraints: {required: true, enum: [已办结, 已答复, 办理中, 转上级办理, 不能办已说明]}}
  - {name: 办理情况, title: How it was handled, type: string, example: 3 月 12 日清方通车, role: answer, constraints: {maxLength: 120}}
  # 满意 = Satisfied, 基本满意 = Mostly satisfied, 不满意 = Not satisfied, 未回访 = No follow-up call
  - {name: 回访, title: Follow-up call, type: string, example: 满意, constraints: {enum: [满意, 基本满意, 不满意, 未回访]}}
  - name: 所问
    title: Asked about
    type: string
    role: asked
    optional: true
    example: qingshi-finance-2026-09-012
    description: 问的是哪一页、哪一条：网页「有疑问」里的问询编号，答复就会出现在那一页上
    constraints: {pattern: "[A-Za-z0-9]+(-[A-Za-z0-9]+)+", maxLength: 90}
primaryKey: [编号]
row: {title: 诉求, outcome: 办理情况, notes: [受理日], facts: [答复日], state: 结果, unfinished: [办理中, 转上级办理], done: [已办结, 已答复]}
disclosure:
  category: services
  question: 大家反映的事，办了没有，多久答复的？
  layout: register
  cadence: yearly
  applies_to: [village, community, township]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  guides:
    reply:
      asked: [账不对怎么提，几天答复？, 有意见找谁, 有疑问问谁, 不留名行吗, 能不能匿名反映, 账不对怎么提, 账不对找谁, 账不对怎么办, 账不对怎么提，不留名行吗，几天答复]
      articles: {village: [CQ13-31-reply, SD18-16-reply]}
    appeal:
      asked: [村里不答复，再往上找谁？, 向谁投诉举报, 村里不管怎么办]
      articles: {village: [VC18-31, VC25-36, CQ13-31-appeal], community: [RC25-35]}
  answers:
    summary:
      counts: 件
      say: "大家反映的事，{结果:tally}。"
  laws:
    date_order: {rules: [{dates: [受理日, 限办日]}, {dates: [受理日, 答复日]}, {dates: [答复日, 限办日]}]}
    ageing: {rules: [{due: 限办日, done: 答复日}]}
    requires: {rules: [{filled: [答复日, 办理情况], where: {结果: [已办结, 已答复, 转上级办理, 不能办已说明]}}]}
    continuous: {rules: [{column: 编号}]}
    ascending: {rules: [{column: 受理日}]}
    in_period: {rules: [{dates: [受理日]}]}
    within: {rules: [{from: 受理日, to: 答复日, articles: {village: [CQ13-31]}}]}

# Meeting decisions. A decision of the villagers' (residents') assembly or representatives' meeting: topic,
# vote, resolution and how it was carried out.
name: meeting
title: 会议决策
description: 村民（居民）会议和代表会议的一项决定：议题、表决、决议和实施情况
vocabulary: vocabulary/meeting.yaml
fields:
  - {name: 议题, title: Topic, type: string, example: 三组蓄水池清淤和停水安排, role: lead, constraints: {required: true, maxLength: 60}}
  # 规划建设 = Planning and construction, 误工补贴 = Compensation for lost work,
  # 集体资金物资使用 = Use of collective funds and goods, 公益事业 = Public welfare,
  # 帮扶人员和方案 = People helped and help plans, 村规民约 = Village rules, 其他 = Other
  - {name: 类别, title: Category, type: string, example: 公益事业, role: category, words: [规划建设, 误工补贴, 集体资金物资使用, 公益事业, 帮扶人员和方案, 村规民约, 其他]}
  - {name: 通知日, title: Notice date, type: date, example: "2026-06-15"}
  # 是 = Yes, 否 = No
  - {name: 紧急, title: Urgent, type: string, example: 否, description: 紧急情况下可以不提前十日通知，成员大会除外, constraints: {enum: [是, 否]}}
  - {name: 会议日, title: Meeting date, type: date, example: "2026-06-26", role: date, constraints: {required: true}}
  - {name: 公布日, title: Published, type: date, example: "2026-06-29"}
  - {name: 主持, title: Presided by, type: string, example: 村委会主任, constraints: {maxLength: 200}}
  - {name: 地点, title: Place, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 提议, title: Proposed by, type: string, example: 村党支部, constraints: {maxLength: 200}}
  - {name: 到会妇女, title: Women present, type: integer, unit: 人, example: "14", constraints: {minimum: "0"}}
  - {name: 决议, title: Resolution, type: string, example: 同意清淤，用工和租水泵合计不超过 3000 元。, role: text, constraints: {required: true, maxLength: 2000}}
  - {name: 落实期限, title: To be carried out by, type: date, example: "2026-08-10"}
  - {name: 变更, title: Changes, type: string, role: changes, optional: true, description: 这一份改了以前的哪一份通知或决议, constraints: {maxLength: 200}}
parts:
  # Vote
  表决:
    title: 表决
    fields:
      # 村民会议 = Villagers' assembly, 村民代表会议 = Villagers' representatives' meeting,
      # 村民小组会议 = Villagers' group meeting, 居民会议 = Residents' assembly,
      # 居民代表会议 = Residents' representatives' meeting, 成员大会 = Members' assembly,
      # 成员代表大会 = Members' representatives' assembly, 理事会 = Board, 党员大会 = Party members' meeting,
      # 社区议事会 = Community council
      - {name: 会议, title: Meeting, type: string, example: 村民代表会议, role: body, constraints: {required: true, enum: [村民会议, 村民代表会议, 村民小组会议, 居民会议, 居民代表会议, 成员大会, 成员代表大会, 理事会, 党员大会, 社区议事会]}}
      - {name: 日期, title: Date, type: date, example: "2026-06-26", role: date, constraints: {required: true}}
      # 成年村民 = Adult villagers, 成年居民 = Adult residents, 户代表 = Household representatives
      - {name: 参会方式, title: Who takes part, type: string, example: 成年村民, role: by, constraints: {enum: [成年村民, 成年居民, 户代表]}}
      - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "42", role: members, constraints: {required: true, minimum: "1"}}
      - {name: 实到, title: Present, type: integer, unit: 人, example: "39", role: present, constraints: {required: true, minimum: "0"}}
      - {name: 同意, title: In favour, type: integer, unit: 人, example: "36", role: "yes", constraints: {required: true, minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 人, example: "2", role: "no", constraints: {required: true, minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "1", role: abstained, constraints: {required: true, minimum: "0"}}
    primaryKey: [会议, 日期]
    row: {title: 会议, notes: [日期], facts: [应到, 实到, 同意, 反对, 弃权]}
  # Decisions
  决定:
    title: 决定的事项
    optional: true
    fields:
      - {name: 事项, title: Matter, type: string, example: 蓄水池清淤, role: lead, constraints: {required: true, maxLength: 60}}
      # 同意 = In favour, 不同意 = Refused, 追加 = Increased, 缓交 = Deferred, 减免 = Waived, 撤销 = Dissolved
      - {name: 结果, title: Result, type: string, example: 同意, role: result, constraints: {required: true, enum: [同意, 不同意, 追加, 缓交, 减免, 撤销]}}
      - {name: 关联, title: Belongs to, type: string, role: link, description: 说的是哪份合同、哪项工程，如「合同 2024-03」, constraints: {maxLength: 200}}
      - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "3000.00", role: amount, constraints: {minimum: "0"}}
      - {name: 期限, title: Time limit, type: date, role: until, description: 缓交的，缓到哪一天}
    row: {title: 事项, amount: 金额, facts: [期限], state: 结果, done: [同意]}
  # Carried out
  落实:
    title: 落实情况
    fields:
      - {name: 事项, title: Matter, type: string, example: 施工, role: lead, constraints: {required: true, maxLength: 60}}
      - {name: 计划日, title: Planned date, type: date, example: "2026-08-06"}
      - {name: 完成日, title: Date finished, type: date, example: "2026-08-06", role: date}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [事项]
    row: {title: 事项, outcome: 说明, facts: [计划日, 完成日]}
disclosure:
  category: affairs
  question: 这件事是谁定的，多少人同意？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-24, VC18-30, VC25-28, VC25-35], community: [RC25-29, RC25-34]}
  answers:
    summary:
      question: "「{议题}」是怎么定的？"
      say: "{span}开会讨论「{议题}」。"
      also:
        - {say: "决议：{决议:brief}。"}
        - {part: 表决, rows: each, say: "{会议}实到 {实到}，同意 {同意}，反对 {反对}，弃权 {弃权}。"}
      lines: {title: 决定的事项, part: 决定, by: 事项, qualifiers: [{say: "{结果}"}, {say: "{金额}"}, {say: "到 {期限}"}]}
  laws:
    majority: {votes: 表决, households: 户代表, notice: 通知日, urgent: 紧急, is_urgent: 是}
    date_order: {rules: [{dates: [通知日, 会议日, 公布日]}, {dates: [会议日, 落实期限]}]}

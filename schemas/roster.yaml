# Officials. Names, posts and terms of the village (community) Party branch, committee and group leaders, and
# whether they hold other posts.
name: roster
title: 干部名册
description: 村（社区）两委、村民小组长的姓名、职务、任期和是否兼任
vocabulary: vocabulary/roster.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村干部名册, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 公布日, title: Published, type: date, example: "2026-05-12", role: date, constraints: {required: true}}
  - {name: 总人数, title: Total members, type: integer, unit: 人, example: "11", constraints: {required: true, minimum: "0"}}
  - {name: 任期, title: Term, type: string, example: 2026 年 4 月至 2031 年 4 月, constraints: {required: true, maxLength: 200}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
  # 按户 = By household, 按组 = By group
  - {name: 推选方式, title: How representatives are chosen, type: string, example: 按户, description: 村（居）民代表怎样推选, constraints: {enum: [按户, 按组]}}
  - {name: 户数, title: Number of households, type: integer, unit: 户, example: "236", constraints: {minimum: "0"}}
  - {name: 代表, title: Representatives, type: integer, unit: 人, example: "36", constraints: {minimum: "0"}}
  - {name: 妇女代表, title: Women representatives, type: integer, unit: 人, example: "15", constraints: {minimum: "0"}}
  - {name: 代表会议人数, title: Members of representatives' meeting, type: integer, unit: 人, example: "42", constraints: {minimum: "0"}}
  - {name: 代表会议妇女, title: Women in representatives' meeting, type: integer, unit: 人, example: "17", constraints: {minimum: "0"}}
parts:
  # List
  名单:
    title: 名单
    fields:
      # 党组织 = Party organisation, 村民委员会 = Villagers' committee, 居民委员会 = Residents' committee,
      # 村民小组 = Villagers' groups, 居民小组 = Residents' groups
      - {name: 组织, title: Organisation, type: string, example: 村民委员会, role: group, constraints: {required: true, enum: [党组织, 村民委员会, 居民委员会, 村民小组, 居民小组]}}
      - {name: 职务, title: Post, type: string, example: 主任, role: post, constraints: {required: true, maxLength: 30}}
      - {name: 姓名, title: Name, type: string, example: 甲某某, role: lead, constraints: {required: true, maxLength: 20}}
      # 男 = Male, 女 = Female
      - {name: 性别, title: Sex, type: string, example: 女, constraints: {enum: [男, 女]}}
      - {name: 任职日, title: Date took office, type: date, example: "2026-04-18", role: date, constraints: {required: true}}
      - {name: 届满日, title: Term ends, type: date, example: "2031-04-17"}
      - {name: 兼任, title: Other posts, type: string, constraints: {maxLength: 60}}
      # 没有 = None, 与其他成员是近亲属 = Close relative of another member
      - {name: 近亲属, title: Close relative, type: string, example: 没有, constraints: {enum: [没有, 与其他成员是近亲属]}}
    primaryKey: [组织, 职务, 姓名]
    row: {title: 姓名, outcome: 职务, notes: [组织], facts: [届满日]}
disclosure:
  category: election
  question: 现在村里谁在当干部，当到什么时候？
  layout: document
  cadence: standing
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-18, VC25-35], community: [RC25-17, RC25-34]}
  in_force: {part: 名单, from: 任职日, to: 届满日}
  answers:
    all:
      part: 名单
      say: "任职人员（含名册上的小组长）共 {姓名:persons}。"
      also:
        - {part: 名单, where: {组织: [党组织]}, say: "{组织}的任期到{届满日:list}。"}
        - {part: 名单, where: {组织: [村民委员会]}, say: "{组织}的任期到{届满日:list}。"}
        - {part: 名单, where: {组织: [居民委员会]}, say: "{组织}的任期到{届满日:list}。"}
        - {part: 名单, where: {组织: [村民小组]}, say: "{组织}的任期到{届满日:list}。"}
        - {part: 名单, where: {组织: [居民小组]}, say: "{组织}的任期到{届满日:list}。"}
      lines: {title: 谁任什么职, by: 姓名, note: "{职务:list}"}
    post:
      question: "谁是{职务}？"
      part: 名单
      each: 职务
      rows: one
      say: "{组织}的{职务}是{姓名}。"
      also:
        - {say: "任期到{届满日}。"}
    shared_post:
      question: "谁是{职务}？"
      part: 名单
      each: 职务
      rows: several
      say: "名册里写着{职务}的有 {count}。"
      also:
        - {where: {组织: [党组织]}, say: "{组织}的{职务}是{姓名:list}。"}
        - {where: {组织: [村民委员会]}, say: "{组织}的{职务}是{姓名:list}。"}
        - {where: {组织: [居民委员会]}, say: "{组织}的{职务}是{姓名:list}。"}
        - {where: {组织: [村民小组]}, say: "{组织}的{职务}是{姓名:list}。"}
        - {where: {组织: [居民小组]}, say: "{组织}的{职务}是{姓名:list}。"}
    other_post:
      question: "名册里谁注明了「{兼任}」？"
      part: 名单
      each: 兼任
      say: "名册里注明「{兼任}」的是{姓名:list}。"
  laws:
    counts: {rules: [{stated: 总人数, part: 名单, by: [姓名]}]}
    date_order: {rules: [{part: 名单, dates: [任职日, 届满日]}]}
    terms:
      rules:
        - {part: 名单, from: 任职日, to: 届满日, where: {组织: [村民委员会]}, articles: {village: [VC18-11-term, VC25-14-term]}}
        - {part: 名单, from: 任职日, to: 届满日, where: {组织: [居民委员会]}, articles: {community: [RC25-14-term]}}
    same_term:
      rules:
        - {part: 名单, from: 任职日, to: 届满日, where: {组织: [村民委员会]}, item: election, other_from: 任期起, other_to: 任期止, other_where: {类型: [换届]}, articles: {village: [VC25-14-term]}}
        - {part: 名单, from: 任职日, to: 届满日, where: {组织: [村民小组]}, item: election, other_from: 任期起, other_to: 任期止, other_where: {类型: [换届]}, articles: {village: [VC25-32-term]}}
    sizes: {rules: [{part: 名单, where: {组织: [村民委员会]}, articles: {village: [VC18-6-size, VC25-8-size]}}, {part: 名单, where: {组织: [居民委员会]}, articles: {community: [RC25-8-size]}}]}
    includes: {rules: [{part: 名单, where: {组织: [村民委员会]}, column: 性别, words: [女], articles: {village: [VC18-6-women, VC25-8-women]}}, {part: 名单, where: {组织: [居民委员会]}, column: 性别, words: [女], articles: {community: [RC25-8-women]}}]}
    forbidden: {rules: [{part: 名单, where: {近亲属: [与其他成员是近亲属], 组织: [村民委员会, 居民委员会]}, articles: {village: [VC25-8-relatives], community: [RC25-8-relatives]}}]}
    each_for: {rules: [{number: 代表, base: 户数, where: {推选方式: [按户]}, articles: {village: [VC18-25-households, VC25-29-households]}}]}
    shares:
      rules:
        - {votes: 代表, of: 代表会议人数, articles: {village: [VC18-25-body, VC25-29-body], community: [RC25-28-body]}}
        - {votes: 代表会议妇女, of: 代表会议人数, articles: {village: [VC18-25-women, VC25-29-women]}}
    limits: {rules: [{less: 代表, more: 代表会议人数}, {less: 妇女代表, more: 代表}, {less: 妇女代表, more: 代表会议妇女}, {less: 代表会议妇女, more: 代表会议人数}]}

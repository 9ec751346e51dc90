name: village_rules
title: 村规民约
description: 现行文本、历次修订，以及从征集到公布的五个步骤
fields:
  - {name: 名称, type: string, example: 青石村村规民约（2024 年版）, role: lead, constraints: {required: true, maxLength: 150}}
  - {name: 通过日期, type: date, example: "2024-06-20", role: date, constraints: {required: true}}
  - {name: 施行日期, type: date, example: "2024-07-01"}
  - {name: 备案编号, type: string, example: 川水镇备 2024-03}
  - {name: 发布, type: string, optional: true, description: 落款的单位}
  - {name: 序言, type: string, role: text, description: 第一条前面的话, constraints: {maxLength: 2000}}
  - {name: 修订说明, type: string, constraints: {maxLength: 400}}
  - {name: 通过方式, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 表决情况, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 备案机关, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 备案日期, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 版本, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 适用范围, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 附则, type: string, optional: true, constraints: {maxLength: 2000}}
  - {name: 备注, type: string, optional: true, constraints: {maxLength: 2000}}
parts:
  条款:
    title: 条款
    fields:
      - {name: 条, type: integer, example: "1", role: number, constraints: {required: true, minimum: "1"}}
      - {name: 标题, type: string, example: 公共卫生, role: lead, constraints: {maxLength: 100}}
      - {name: 内容, type: string, example: 每周五各户打扫门前院坝。, role: text, constraints: {required: true, maxLength: 5000}}
      - {name: 章, type: string, role: chapter, optional: true, description: 写在一章的头一条，如「第二章 环境卫生」, constraints: {maxLength: 300}}
      - {name: 条号, type: string, role: label, optional: true, description: 原文的编号和「条」不一样时才写，如「（三）」, constraints: {maxLength: 20}}
      - {name: 原条, type: string, role: former, optional: true, description: 由上一版的哪几条改来，如「1、2」, constraints: {maxLength: 60, pattern: "[0-9][0-9、，,； ]*"}}
    primaryKey: [条]
    short:
      ask: [内容]
      keys:
        条: [序号, 编号, number, "no", id, article]
        标题: [名称, 主题, 事项, title, heading, name, topic]
        内容: [正文, 条文, 项, 款, 子项, 细则, text, content, body, rule, description, points, items]
        章: [章节, 章名, 类别, chapter, section, category]
  步骤:
    title: 制定过程
    fields:
      - {name: 步骤, type: string, example: 征集民意, role: stage, spellings: {征集民意: [gathering views], 拟定草案: [drafting], 提请审核: [put up for review], 审议表决: [debate and vote], 备案公布: [filing and publication]}, constraints: {required: true, enum: [征集民意, 拟定草案, 提请审核, 审议表决, 备案公布]}}
      - {name: 日期, type: date, example: "2024-04-02", role: date, constraints: {required: true}}
      - {name: 说明, type: string, example: 走访 186 户, constraints: {maxLength: 200}}
    primaryKey: [步骤]
    short: {optional: true, keys: {步骤: [stage, step], 日期: [date], 说明: [note]}}
  表决:
    title: 表决
    fields:
      - {name: 会议, type: string, example: 村民代表会议, role: body, spellings: {村民会议: [村民大会, 全体村民会议, 全体村民大会, village assembly, villagers assembly, village meeting], 村民代表会议: [村民代表大会, 村民代表会, representative assembly]}, constraints: {required: true, enum: [村民会议, 村民代表会议, 村民小组会议, 居民会议, 居民代表会议, 成员大会, 成员代表大会, 理事会, 党员大会, 社区议事会]}}
      - {name: 日期, type: date, example: "2024-06-20", role: date, constraints: {required: true}}
      - {name: 参会方式, type: string, example: 成年村民, role: by, constraints: {enum: [成年村民, 成年居民, 户代表]}}
      - {name: 应到, type: integer, unit: 人, example: "42", role: members, constraints: {minimum: "1"}}
      - {name: 实到, type: integer, unit: 人, example: "38", role: present, constraints: {minimum: "0"}}
      - {name: 同意, type: integer, unit: 人, example: "36", role: yes, constraints: {minimum: "0"}}
      - {name: 反对, type: integer, unit: 人, example: "1", role: "no", constraints: {minimum: "0"}}
      - {name: 弃权, type: integer, unit: 人, example: "1", role: abstained, constraints: {minimum: "0"}}
    primaryKey: [会议, 日期]
    short:
      keys:
        会议: [通过会议, meeting]
        日期: [date]
        应到: [应到人数, eligible, members]
        实到: [实到人数, 参会人数, 到会人数, present, attendees, attendance]
        同意: [赞成, 赞成票, 同意票, 同意人数, 赞成人数, for, votes_for, in_favour, in_favor]
        反对: [反对票, 反对人数, against, votes_against]
        弃权: [弃权票, 弃权人数, abstain, abstained, abstentions]
      may_lack: [会议]
      in_head: true
      from_head: {日期: 通过日期}
unshown: [村, 村名, 村庄, 行政村, 乡镇, 年度, 年份, village, village_name, township, county, year]
short:
  ask: [名称, 通过日期]
  may_lack: [名称, 通过日期]
  keys:
    名称: [标题, name, title]
    通过日期: [通过日, 通过时间, 表决日期, 日期, date, adopted, adopted_on, adopted_date, adoption_date, date_adopted, passed, passed_on, approved_on]
    施行日期: [生效日期, 实施日期, 执行日期, 生效时间, 施行时间, effective, effective_date, effective_from, in_force_from]
    发布: [发布单位, 制定单位, 落款, issued_by]
    序言: [前言, preamble, introduction]
    通过方式: [会议, 通过会议, 通过机构, 通过机关, 表决方式, meeting, adopted_by, approved_by, passed_by]
    表决情况: [表决, 表决结果, vote]
    备案机关: [备案, 备案单位, filed_with]
    版本: [version, edition]
    适用范围: [scope]
    备注: [说明, note, notes, remarks, description]
    条款: [条文, 条目, 规定, 规约, 内容, 正文, 章节, 章, articles, rules, clauses, chapters, sections, provisions, text, content]
    步骤: [制定过程, stages]
    表决: [表决情况, 表决结果, vote, votes]
disclosure:
  category: rules
  question: 村里现在守的是哪一版规矩，怎么定下来的？
  layout: document
  other_formats: [md, txt]
  cadence: standing
  applies_to: [village, community]
  basis: {village: [VC18-27, VC25-31], community: [RC25-34]}
  in_force: {from: 施行日期}
  answers:
    summary:
      asked: [村规民约有几条, 村规民约是什么, 村里有什么规矩, 村规民约什么时候开始施行, 现在的村规是哪一版, 居民公约有几条]
    adopted:
      question: 是哪天通过的？
      asked: [村规民约是哪天通过的, 村规民约是什么时候定的, 居民公约是哪天通过的]
      say: "{名称}在{通过日期}通过。"
  laws:
    stages: {part: 步骤, stage: 步骤, date: 日期, order: [征集民意, 拟定草案, 提请审核, 审议表决, 备案公布]}
    continuous: {rules: [{part: 条款, column: 条}]}
    majority: {votes: 表决, households: 户代表}
    deciders: {rules: [{part: 表决, column: 会议, date: 日期, articles: {village: [VC25-31], community: [RC25-30]}}]}

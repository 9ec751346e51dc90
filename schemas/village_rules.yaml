# One edition of a village's rules: its articles, and how they were drafted and adopted.
#
# A record is a YAML document, a CSV file of articles, or the rules' text in a Markdown or text file. It needs
# only the text of its articles. Each check runs on the facts that the record states.
#
# This is a Frictionless Table Schema. README.md explains the keys that cunwu adds, and which changes are
# logged as public corrections.

name: village_rules
title: 村规民约  # Village rules (logged)
description: 现行文本、历次修订，以及从征集到公布的五个步骤
vocabulary: vocabulary/village_rules.yaml  # Other headings and words that cunwu recognises, also in English

# The header. A file may omit even its required fields: see `short`, below the parts.
fields:
  # The title of this edition.
  - {name: 名称, title: Name, type: string, example: 青石村村规民约（2024 年版）, role: lead,
     constraints: {required: true, maxLength: 150}}

  # The date on which the rules were adopted.
  - {name: 通过日期, title: Date adopted, type: date, example: "2024-06-20", role: date,
     constraints: {required: true}}

  # The date on which the rules take effect.
  - {name: 施行日期, title: Effective date, type: date, example: "2024-07-01"}

  # The number under which the township filed the rules.
  - {name: 备案编号, title: Filing number, type: string, example: 川水镇备 2024-03}

  # The body that signed the rules.
  - {name: 发布, title: Issued by, type: string, optional: true, description: 落款的单位}

  # The text before the first article.
  - {name: 序言, title: Preamble, type: string, role: text, description: 第一条前面的话,
     constraints: {maxLength: 2000}}

  # What changed since the previous edition.
  - {name: 修订说明, title: What was revised, type: string, constraints: {maxLength: 400}}

  # How the rules were adopted, as text.
  - {name: 通过方式, title: Adopted by, type: string, optional: true, constraints: {maxLength: 200}}

  # The result of the vote, as text. Only the figures in the part "Vote" (表决) are checked.
  - {name: 表决情况, title: How the vote went, type: string, optional: true, constraints: {maxLength: 200}}

  # The authority with which the rules were filed.
  - {name: 备案机关, title: Filed with, type: string, optional: true, constraints: {maxLength: 200}}

  # When the rules were filed, as text.
  - {name: 备案日期, title: Date of filing, type: string, optional: true, constraints: {maxLength: 200}}

  # The village's own name for this edition.
  - {name: 版本, title: Version, type: string, optional: true, constraints: {maxLength: 200}}

  # To whom or where the rules apply.
  - {name: 适用范围, title: Applies to, type: string, optional: true, constraints: {maxLength: 200}}

  # The text after the last article.
  - {name: 附则, title: Supplementary provisions, type: string, optional: true, constraints: {maxLength: 2000}}

  # Anything else that villagers should know.
  - {name: 备注, title: Remarks, type: string, optional: true, constraints: {maxLength: 2000}}

# The record's tables. A required field is required only in the rows that a file has.
parts:
  # Articles: one row for each article.
  条款:
    title: 条款
    fields:
      # The article's number. If the file has no numbers, cunwu numbers the articles.
      - {name: 条, title: Article, type: integer, example: "1", role: number,
         constraints: {required: true, minimum: "1"}}

      # The article's heading.
      - {name: 标题, title: Title, type: string, example: 公共卫生, role: lead, constraints: {maxLength: 100}}

      # The article's text.
      - {name: 内容, title: Content, type: string, example: 每周五各户打扫门前院坝。, role: text,
         constraints: {required: true, maxLength: 5000}}

      # The chapter's heading, given on its first article.
      - {name: 章, title: Chapter, type: string, role: chapter, optional: true,
         description: 写在一章的头一条，如「第二章 环境卫生」, constraints: {maxLength: 300}}

      # The article's label in the original, if that differs from its number.
      - {name: 条号, title: Number as printed, type: string, role: label, optional: true,
         description: 原文的编号和「条」不一样时才写，如「（三）」, constraints: {maxLength: 20}}

      # The numbers of the previous edition's articles that this one replaces, such as "1, 2".
      - {name: 原条, title: Former article, type: string, role: former, optional: true,
         description: 由上一版的哪几条改来，如「1、2」,
         constraints: {maxLength: 60, pattern: "[0-9][0-9、，,； ]*"}}
    primaryKey: [条]

    # A blank form asks for "Content".
    short:
      ask: [内容]

  # Step: one row for each step in making the rules.
  步骤:
    title: 制定过程
    fields:
      # Which step this is.
      # 征集民意 = Gathering views, 拟定草案 = Drafting, 提请审核 = Put up for review,
      # 审议表决 = Debate and vote, 备案公布 = Filing and publication
      - {name: 步骤, title: Step, type: string, example: 征集民意, role: stage,
         constraints: {required: true, enum: [征集民意, 拟定草案, 提请审核, 审议表决, 备案公布]}}

      # The date of the step.
      - {name: 日期, title: Date, type: date, example: "2024-04-02", role: date, constraints: {required: true}}

      # What was done.
      - {name: 说明, title: Note, type: string, example: 走访 186 户, constraints: {maxLength: 200}}
    primaryKey: [步骤]

    # If this part is absent, its checks are skipped.
    short: {optional: true}

  # Vote: one row for each meeting that voted on the rules.
  表决:
    title: 表决
    fields:
      # The body that voted.
      # 村民会议 = Villagers' assembly, 村民代表会议 = Villagers' representatives' meeting,
      # 村民小组会议 = Villagers' group meeting, 居民会议 = Residents' assembly,
      # 居民代表会议 = Residents' representatives' meeting, 成员大会 = Members' assembly,
      # 成员代表大会 = Members' representatives' assembly, 理事会 = Board, 党员大会 = Party members' meeting,
      # 社区议事会 = Community council
      - {name: 会议, title: Meeting, type: string, example: 村民代表会议, role: body,
         constraints: {required: true, enum: [村民会议, 村民代表会议, 村民小组会议, 居民会议, 居民代表会议, 成员大会, 成员代表大会, 理事会, 党员大会, 社区议事会]}}

      # The date of the vote.
      - {name: 日期, title: Date, type: date, example: "2024-06-20", role: date, constraints: {required: true}}

      # Whether all adults were invited, or one for each household.
      # 成年村民 = Adult villagers, 成年居民 = Adult residents, 户代表 = Household representatives
      - {name: 参会方式, title: Who takes part, type: string, example: 成年村民, role: by,
         constraints: {enum: [成年村民, 成年居民, 户代表]}}

      # How many were entitled to attend, and how many came.
      - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "42", role: members,
         constraints: {minimum: "1"}}
      - {name: 实到, title: Present, type: integer, unit: 人, example: "38", role: present,
         constraints: {minimum: "0"}}

      # How many voted for the rules, voted against them, and abstained.
      - {name: 同意, title: In favour, type: integer, unit: 人, example: "36", role: yes,
         constraints: {minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 人, example: "1", role: "no",
         constraints: {minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "1", role: abstained,
         constraints: {minimum: "0"}}
    primaryKey: [会议, 日期]

    # A file may omit "Meeting". "Date" defaults to the header's "Date adopted". A single row may be written
    # in the header.
    short:
      may_lack: [会议]
      in_head: true
      from_head: {日期: 通过日期}

# A file may omit "Name" and "Date adopted". A blank form also asks for "Effective date".
short:
  ask: [名称, 通过日期, 施行日期]
  may_lack: [名称, 通过日期]

# How the record is published.
disclosure:
  # Other names for a village's folder of these records, besides the item's name and title.
  folders: [rules, rule, village_rule, 村规, 民约, 居民公约]
  category: rules
  # Which version of the rules is in force, and how was it adopted?
  question: 村里现在守的是哪一版规矩，怎么定下来的？
  layout: document
  # A record may also be a Markdown or text file, or a CSV file with a row for each article.
  other_formats: [md, txt, csv]
  cadence: standing
  applies_to: [village, community]
  # The articles in law/ that require publication (logged)
  basis: {village: [VC18-27, VC25-31], community: [RC25-34]}

  # An edition is in force from its effective date.
  in_force: {from: 施行日期}

  # Sentences that are computed from a record, for its page and for search.
  answers:
    # How many articles are there? cunwu writes this answer itself.
    summary: {}
    # When were the rules adopted?
    adopted:
      question: 是哪天通过的？
      say: "{名称}在{通过日期}通过。"

  # What is checked, besides the fields' types and constraints. A rule with `articles` takes its limit from
  # law/, and applies only where and when one of those articles is in force.
  laws:
    # [warning] If the record lists steps, all five are there, and their dates are in this order.
    stages: {part: 步骤, stage: 步骤, date: 日期, order: [征集民意, 拟定草案, 提请审核, 审议表决, 备案公布]}

    # [warning] Article numbers have no gaps.
    continuous: {rules: [{part: 条款, column: 条}]}

    # [error] The votes agree with the attendance, and no more attended than were entitled to. [warning]
    # Attendance and votes reach what the law requires of the body. For example, a villagers' assembly needs
    # more than half of the adults or two thirds of the households, and the votes of more than half of those
    # present.
    majority: {votes: 表决, households: 户代表}

    # [warning] The rules were adopted by the villagers' assembly or, in an urban community, by the residents'
    # assembly or its representatives.
    deciders:
      rules:
        - {part: 表决, column: 会议, date: 日期, articles: {village: [VC25-31], community: [RC25-30]}}

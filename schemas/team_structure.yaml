# Make-up of the committees. The make-up of the new and the old committees by sex, age, education and
# background; numbers only.
name: team_structure
title: 班子结构
description: 新老两届班子的人数、性别、年龄、学历和来源，只列人数
vocabulary: vocabulary/team_structure.yaml
fields:
  - {name: 组织, title: Organisation, type: string, example: 村民委员会, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 届次, title: Term number, type: string, example: 第十二届, constraints: {required: true, maxLength: 20}}
  - {name: 人数, title: Number of people, type: integer, unit: 人, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 男, title: Male, type: integer, unit: 人, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 女, title: Female, type: integer, unit: 人, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 党员, title: Party members, type: integer, unit: 人, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 三十五岁及以下, title: Aged 35 or under, type: integer, unit: 人, example: "1", constraints: {required: true, minimum: "0"}}
  - {name: 三十六至五十五岁, title: Aged 36 to 55, type: integer, unit: 人, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 五十六岁及以上, title: Aged 56 or over, type: integer, unit: 人, example: "0", constraints: {required: true, minimum: "0"}}
  - {name: 大专及以上, title: College or above, type: integer, unit: 人, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 高中及以下, title: High school or below, type: integer, unit: 人, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 连任, title: Re-elected, type: integer, unit: 人, example: "2", constraints: {minimum: "0"}}
  - {name: 新任, title: New members, type: integer, unit: 人, example: "2", constraints: {minimum: "0"}}
primaryKey: [组织, 届次]
row: {title: 组织, amount: 人数, notes: [届次], facts: [女, 三十五岁及以下]}
disclosure:
  category: election
  question: 新班子几个人，女的几个，年轻的几个？
  layout: statement
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-18, VC25-35], community: [RC25-17, RC25-34]}
  answers:
    committee:
      question: 村（居）委会的年龄、性别结构怎样？
      where: {组织: [村民委员会, 居民委员会]}
      rows: each
      say: "{组织}（{届次}）：{人数}，女 {女}，35 岁及以下 {三十五岁及以下}。"
    summary:
      say: "表里列了{组织:list}的人数和构成。"
      also:
        - {rows: each, say: "{组织}（{届次}）：{人数}，女 {女}，35 岁及以下 {三十五岁及以下}。"}
  laws:
    sums: {rules: [{is: 人数, of: [男, 女]}, {is: 人数, of: [三十五岁及以下, 三十六至五十五岁, 五十六岁及以上]}, {is: 人数, of: [大专及以上, 高中及以下]}, {is: 人数, of: [连任, 新任]}]}
    limits: {rules: [{less: 党员, more: 人数}]}

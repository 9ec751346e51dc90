# Courtyard self-governance groups. Self-governance groups of courtyards, buildings and estates: the area each
# covers, how it was formed and when its term ends.
name: building_groups
title: 院落自治组织
description: 院落、楼栋和小区的自治组织：管哪一片、怎么产生、任到哪天
vocabulary: vocabulary/building_groups.yaml
fields:
  - {name: 组织, title: Organisation, type: string, example: 老街院落议事会, role: lead, constraints: {required: true, unique: true, maxLength: 40}}
  # 院落议事会 = Courtyard council, 楼栋自治小组 = Building self-governance group,
  # 邻里互助会 = Neighbours' mutual aid group, 小区自管会 = Estate management group
  - {name: 类型, title: Type, type: string, example: 院落议事会, role: category, constraints: {required: true, enum: [院落议事会, 楼栋自治小组, 邻里互助会, 小区自管会]}}
  - {name: 范围, title: Scope, type: string, example: 老街 1 至 9 号院, role: group, constraints: {required: true, maxLength: 60}}
  - {name: 覆盖户数, title: Households covered, type: integer, unit: 户, example: "118", constraints: {required: true, minimum: "0"}}
  - {name: 成员, title: Members, type: integer, unit: 人, example: "7", constraints: {required: true, minimum: "1"}}
  - {name: 召集, title: Convened by, type: string, example: 楼栋长轮值, constraints: {required: true}}
  - {name: 产生方式, title: How chosen, type: string, example: 院落居民推选, constraints: {required: true, maxLength: 40}}
  - {name: 推选日, title: Date chosen, type: date, example: "2025-11-15", role: date, constraints: {required: true}}
  - {name: 届满日, title: Term ends, type: date, example: "2028-11-14", constraints: {required: true}}
  - {name: 联系, title: Contact, type: string, example: 社区服务中心转, constraints: {maxLength: 40}}
primaryKey: [组织]
row: {title: 组织, outcome: 范围, notes: [产生方式], facts: [召集]}
disclosure:
  category: community
  question: 我们院里谁在牵头，是怎么选出来的？
  layout: roster
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  in_force: {to: 届满日}
  answers:
    summary:
      time: record
      say: "有{组织:list}。"
      also:
        - {say: "产生方式：{产生方式:list}。"}
  laws:
    date_order: {rules: [{dates: [推选日, 届满日]}]}
    ageing: {rules: [{due: 届满日, where: {类型: [院落议事会, 楼栋自治小组, 邻里互助会, 小区自管会]}}]}

# Party affairs disclosure. Where to find Party affairs disclosures, which the Party organisation publishes
# separately.
name: party_link
title: 党务公开
description: 党务公开到哪里去看；内容由党组织另行公开，这里只指路
vocabulary: vocabulary/party_link.yaml
fields:
  - {name: 标题, title: Title, type: string, example: 青石村党务公开在哪里看, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 更新日, title: Date updated, type: date, example: "2026-05-14", role: date, constraints: {required: true}}
  - {name: 公开单位, title: Disclosed by, type: string, example: 青石村党支部, constraints: {required: true, maxLength: 200}}
  - {name: 书记, title: Secretary, type: string, example: 甲某某, constraints: {maxLength: 20}}
  # 是 = Yes, 否 = No
  - {name: 一肩挑, title: "One person, both posts", type: string, example: 是, description: 书记是不是兼任村（居）民委员会主任, constraints: {enum: [是, 否]}}
  - {name: 网址, title: Web address, type: string, description: 党组织另有网页公开的，写网址, constraints: {maxLength: 200, pattern: "https?://[!-~]+"}}
  - {name: 在哪里看, title: Where to look, type: string, example: 党支部公开栏（村委会一楼）, role: text, constraints: {required: true, maxLength: 400}}
disclosure:
  document: true
  category: affairs
  question: 党组织的事在哪里看？
  layout: document
  cadence: standing
  applies_to: [village, community]
  basis: {}
  answers:
    summary:
      say: "党务由{公开单位}另行公开。"
  laws:
    reference:
      rules:
        - {column: 书记, where: {一肩挑: [否]}, item: roster, other_part: 名单, other_where: {组织: [党组织], 职务: [书记]}, to: 姓名}
        - {column: 书记, where: {一肩挑: [是]}, item: roster, other_part: 名单, other_where: {组织: [村民委员会, 居民委员会], 职务: [主任]}, to: 姓名}

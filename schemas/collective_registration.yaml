# Registration of the collective economic organisation. The registration certificate of the collective
# economic organisation, which is a separate legal entity from the villagers' committee: its code, legal
# representative, members and charter.
name: collective_registration
title: 集体经济组织登记
description: 集体经济组织的登记证书：代码、法定代表人、成员和章程；与村委会是两个法人
vocabulary: vocabulary/collective_registration.yaml
fields:
  - {name: 登记日, title: Registration date, type: date, example: "2026-05-20", role: date, constraints: {required: true}}
  - {name: 名称, title: Name, type: string, example: 示范县清溪镇青石村集体经济组织, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 统一社会信用代码, title: Unified social credit code, type: string, example: N2999901MF2000017H, constraints: {required: true, pattern: "[0-9A-Z]{18}"}}
  - {name: 法定代表人, title: Legal representative, type: string, example: 甲某某, constraints: {required: true, maxLength: 20}}
  # 设立登记 = New registration, 变更登记 = Change of registration, 换证 = Certificate renewal
  - {name: 事由, title: Cause, type: string, example: 变更登记, role: category, words: [设立登记, 变更登记, 换证], constraints: {required: true}}
  - {name: 登记机关, title: Registration authority, type: string, example: 示范县农业农村局, constraints: {required: true, maxLength: 40}}
  - {name: 有效期止, title: Valid until, type: date, example: "2031-05-19"}
  - {name: 成员数, title: Number of members, type: integer, unit: 人, example: "941", constraints: {minimum: "0"}}
  - {name: 份额数, title: Number of shares, type: number, unit: 份, step: "0.01", example: "941.00", constraints: {minimum: "0"}}
  - {name: 章程通过日, title: Date charter adopted, type: date, example: "2026-04-30"}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
primaryKey: [登记日, 统一社会信用代码]
row: {title: 名称, notes: [登记日], facts: [法定代表人], state: 事由}
disclosure:
  category: affairs
  question: 村集体登记了没有，谁是法定代表人，章程哪年通过的？
  layout: register
  cadence: standing
  applies_to: [village]
  basis: {village: [VC18-30, VC25-35]}
  in_force: {to: 有效期止}
  answers:
    summary:
      say: "{名称:latest}最近一次登记是{登记日:latest}。"
      also:
        - {say: "章程通过日是{章程通过日:latest}。"}
        - {say: "成员 {成员数:latest}。"}
        - {say: "份额 {份额数:latest}。"}
  laws:
    credit_code: {rules: [{column: 统一社会信用代码, prefixes: [N2]}]}
    date_order: {rules: [{dates: [章程通过日, 登记日, 有效期止]}]}

# Contracts and leases. Contracts and leases of collective assets, resources and public facilities: area, unit
# price, rent, how much was received and how much is owed.
name: contracts
title: 承包租赁合同
description: 集体资产资源和公共设施的承包、租赁合同：面积、单价、租金，收了多少、欠多少
vocabulary: vocabulary/contracts.yaml
fieldsMatch: superset
fields:
  - {name: 合同号, title: Contract number, type: string, example: "2024-03", constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 标的, title: What is leased, type: string, example: 二组鱼塘, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 承包方, title: Contractor, type: string, example: 二组养殖户, constraints: {required: true, maxLength: 60}}
  # 无 = None, 村干部 = Village official, 村干部近亲属 = Close relative of a village official
  - {name: 关系, title: Relationship, type: string, example: 无, description: 承包方和村干部的关系, constraints: {enum: [无, 村干部, 村干部近亲属]}}
  - {name: 决议, title: Resolution, type: string, example: 2025-12-12 六组组民会议, constraints: {maxLength: 60}}
  - {name: 签订日, title: Date signed, type: date, example: "2024-08-20"}
  - {name: 期限, title: Time limit, type: string, example: 5 年, optional: true, description: 合同只写了几年、没有写起止日的, constraints: {maxLength: 60}}
  - {name: 开始日, title: Start date, type: date, example: "2024-09-01"}
  - {name: 到期日, title: Expiry date, type: date, example: "2029-08-31"}
  - {name: 数量, title: Quantity, type: number, step: "0.01", example: "22.50", role: quantity, constraints: {minimum: "0"}}
  # 亩 = Mu, 平方米 = Square metres, 间 = Rooms, 台 = Machines, 处 = Sites, 座 = Building, 口 = Pond,
  # 栋 = House, 套 = Set, 个 = Items, 辆 = Vehicle, 季 = Quarter, 年 = Year
  - {name: 计量单位, title: Unit of measure, type: string, example: 亩, role: measure, constraints: {enum: [亩, 平方米, 间, 台, 处, 座, 口, 栋, 套, 个, 辆, 季, 年]}}
  - {name: 单价, title: Unit price, type: number, unit: 元, step: "0.01", example: "800.00", role: standard, constraints: {minimum: "0"}}
  - {name: 年租金, title: Yearly rent, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {minimum: "0"}}
  - {name: 合同总额, title: Total of the contract, type: number, unit: 元, step: "0.01", optional: true, description: 整个合同期一共多少, constraints: {minimum: "0"}}
  - {name: 年租金大写, title: Yearly rent in words, type: string, constraints: {maxLength: 60}}
  - {name: 本年应收, title: Due this year, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {minimum: "0"}}
  - {name: 已收, title: Received so far, type: number, unit: 元, step: "0.01", example: "18000.00", constraints: {minimum: "0"}}
  - {name: 欠收, title: Still owed, type: number, unit: 元, step: "0.01", example: "0.00", role: balance}
  - {name: 约定付款日, title: Agreed payment date, type: date, example: "2026-10-10"}
  # 执行中 = In force, 已到期 = Expired, 已终止 = Ended
  - {name: 状态, title: Status, type: string, example: 执行中, role: stage, constraints: {enum: [执行中, 已到期, 已终止]}}
  # 租赁 = Lease, 耕地承包 = Farmland contract, 草地承包 = Grassland contract, 林地承包 = Woodland contract,
  # 其他 = Other
  - {name: 合同类型, title: Contract type, type: string, example: 租赁, description: 按类型核对最长的期限；分不清的不填, constraints: {enum: [租赁, 耕地承包, 草地承包, 林地承包, 其他]}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
primaryKey: [合同号]
row: {title: 标的, outcome: 承包方, amount: 年租金, facts: [到期日, 合同总额], state: 状态, done: [执行中], remaining: 欠收}
disclosure:
  category: assets
  question: 村里的塘、地、门面包给了谁、租金多少、本年的收齐没有？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  things:
    key: 合同号
    cited: 合同
    now: [状态, 备注]
    done: 已收
    of: 本年应收
    steps: {决议: 开会决定, 签订日: 签合同, 开始日: 开始, 到期日: 到期}
  in_force: {from: 开始日, to: 到期日, ended: {状态: [已到期, 已终止]}}
  answers:
    all:
      counts: 份合同
      time: record
      say: "承包租赁共 {count}。"
      also:
        - {say: "本年应收 {本年应收:sum}，已收 {已收:sum}。"}
        - {where: {关系: [村干部]}, say: "{标的:list}的承包方是{关系}，见合同 {合同号:list}。"}
        - {where: {关系: [村干部近亲属]}, say: "{标的:list}的承包方是{关系}，见合同 {合同号:list}。"}
        - {having: 欠收, say: "本年应收的钱里，{标的:list}还有 {欠收:sum}没有收到。"}
      heading: "{year}年的租金已收"
      figure: "已收:sum"
      lines:
        title: 包给谁，一年多少钱
        by: 合同号
        figure: 年租金
        note: "{承包方}"
        label: "{标的}"
        also:
          - {where: {关系: [村干部, 村干部近亲属]}, say: "{关系}"}
          - {having: 欠收, say: "还有 {欠收}没有收到"}
    contract:
      question: "{标的}包给谁了，多少钱，交了没有？"
      each: 合同号
      time: record
      say: "{标的}的承包方是{承包方}。"
      also:
        - {say: "一年 {年租金}。"}
        - {where: {关系: [村干部, 村干部近亲属]}, say: "承包方是{关系}。"}
        - {say: "合同总额 {合同总额}。"}
        - {say: "本年应收 {本年应收}，已收 {已收}。"}
        - {having: 欠收, say: "还有 {欠收}没有收到。"}
        - {say: "从{开始日}起。"}
        - {say: "到期日是{到期日}。"}
        - {where: {状态: [已到期, 已终止]}, say: "合同{状态}。"}
      heading: 年租金
      figure: 年租金
    arrears:
      question: 谁的承包费还没有交齐？
      having: 欠收
      time: record
      say: "本年应收的钱里，{标的:list}还有 {欠收:sum}没有收到。"
      none: 表中没有本年欠收的承包费和租金。
      heading: "{year}年还没有收到"
      figure: "欠收:sum"
      lines: {title: 该向谁收, by: 合同号, figure: 欠收, note: "{承包方}", label: "{标的}"}
    relatives:
      question: 有没有包给干部或者干部亲属的？
      time: record
      where: {关系: [村干部, 村干部近亲属]}
      counts: 份合同
      say: "写明承包方是村干部或者近亲属的有 {count}。"
      also:
        - {where: {关系: [村干部]}, say: "{标的:list}的承包方是{关系}，见合同 {合同号:list}。"}
        - {where: {关系: [村干部近亲属]}, say: "{标的:list}的承包方是{关系}，见合同 {合同号:list}。"}
      none: 没有一份合同写明承包方是村干部或者近亲属。
      lines: {title: 包给谁，一年多少钱, by: 合同号, figure: 年租金, note: "{承包方}", label: "{标的}"}
  laws:
    product: {of: [数量, 单价], is: 年租金}
    sums: {rules: [{is: 欠收, of: [本年应收], less: [已收]}]}
    date_order: {rules: [{dates: [签订日, 开始日, 到期日]}]}
    terms:
      rules:
        - {from: 开始日, to: 到期日, where: {合同类型: [租赁]}, articles: {village: [CC20-705], community: [CC20-705]}}
        - {from: 开始日, to: 到期日, where: {合同类型: [耕地承包]}, articles: {village: [LC18-21]}}
        - {from: 开始日, to: 到期日, where: {合同类型: [草地承包]}, articles: {village: [LC18-21-grass]}}
        - {from: 开始日, to: 到期日, where: {合同类型: [林地承包]}, articles: {village: [LC18-21-forest]}}
    in_words: {rules: [{number: 年租金, words: 年租金大写}]}
    ageing:
      rules:
        - {due: 到期日, where: {状态: [执行中]}}
        - {due: 约定付款日, open: 欠收}
    overlaps: {rules: [{by: [标的], from: 开始日, to: 到期日}]}
    requires:
      rules:
        - {filled: [决议], where: {关系: [村干部, 村干部近亲属]}}
        - {filled: [决议], over: 年租金, threshold: large_contract}
    reference: {rules: [{column: 标的, item: resources, to: 名称, where: {计量单位: [亩]}}]}

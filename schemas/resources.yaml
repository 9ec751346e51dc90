# Resources. Farmland, orchards, woodland and water owned by the collective: the area, and how much is
# contracted out, used by the collective or idle.
name: resources
title: 资源
description: 集体所有的耕地、园地、林地、水面：面积多少，发包、自用、闲置各多少
vocabulary: vocabulary/resources.yaml
fieldsMatch: superset
fields:
  - {name: 编号, title: Reference, type: string, example: Z01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 名称, title: Name, type: string, example: 二组鱼塘, role: lead, constraints: {required: true, maxLength: 60}}
  # 耕地 = Farmland, 园地 = Orchards, 林地 = Woodland, 草地 = Grassland, 水面 = Water, 滩涂 = Tidal flats,
  # 四荒地 = Four kinds of wasteland, 集体建设用地 = Collective construction land, 其他 = Other
  - {name: 种类, title: Kind, type: string, example: 水面, role: category, words: [耕地, 园地, 林地, 草地, 水面, 滩涂, 四荒地, 集体建设用地, 其他]}
  - {name: 坐落, title: Location, type: string, example: 二组, constraints: {maxLength: 60}}
  - {name: 面积, title: Area, type: number, unit: 亩, step: "0.01", example: "22.50", constraints: {required: true, minimum: "0"}}
  - {name: 发包, title: Contracted out, type: number, unit: 亩, step: "0.01", example: "22.50", constraints: {minimum: "0"}}
  - {name: 自用, title: Own use, type: number, unit: 亩, step: "0.01", example: "0.00", constraints: {minimum: "0"}}
  - {name: 闲置, title: Idle, type: number, unit: 亩, step: "0.01", example: "0.00", constraints: {minimum: "0"}}
  - {name: 经营方式, title: Way of use, type: string, example: 发包, optional: true, description: 没有分开写面积的，写怎样用, constraints: {maxLength: 60}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 名称, amount: 面积, notes: [种类, 经营方式]}
disclosure:
  category: assets
  question: 集体的地、山、塘有多少，哪些包出去了，哪些闲着？
  layout: register
  cadence: yearly
  applies_to: [village]
  basis: {village: [VC18-30, VC25-35]}
  answers:
    summary:
      time: record
      say: "集体资源共 {面积:sum}。"
      also:
        - {say: "发包 {发包:sum}，闲置 {闲置:sum}。"}
      heading: 集体资源
      figure: "面积:sum"
      lines: {title: 按种类, by: 种类, figure: "面积:sum"}
    idle:
      question: 集体有多少地闲着？
      time: record
      say: "集体资源闲置 {闲置:sum}。"
      also:
        - {say: "登记的一共 {面积:sum}。"}
      heading: 闲置
      figure: "闲置:sum"
  laws:
    sums: {rules: [{is: 面积, of: [发包, 自用, 闲置]}]}

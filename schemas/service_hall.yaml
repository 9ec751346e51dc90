# Service desk. What the service station handles or accepts on behalf of others: the counter, documents, time
# limit and charges.
name: service_hall
title: 办事服务
description: 便民服务站办理和代收的事项：窗口、材料、时限和收费
vocabulary: vocabulary/service_hall.yaml
fields:
  - {name: 序号, title: Number, type: integer, example: "1", role: number, constraints: {required: true, unique: true, minimum: "1"}}
  - {name: 事项, title: Matter, type: string, example: 城乡居民养老保险参保登记, role: lead, constraints: {required: true, maxLength: 60}}
  # 社保 = Social insurance, 医保 = Medical insurance, 民政 = Civil affairs,
  # 残联 = Disabled persons' federation, 自然资源 = Natural resources, 信访 = Petitions, 调解 = Mediation,
  # 警务 = Police affairs, 禁毒 = Drug control, 流动人口 = Floating population, 其他 = Other
  - {name: 类别, title: Category, type: string, example: 社保, role: category, words: [社保, 医保, 民政, 残联, 自然资源, 信访, 调解, 警务, 禁毒, 流动人口, 其他], constraints: {required: true}}
  - {name: 窗口, title: Window, type: string, example: 1 号综合窗口, constraints: {required: true}}
  - {name: 材料, title: Documents needed, type: string, example: 本人身份证件, constraints: {required: true, maxLength: 200}}
  - {name: 法定时限, title: Statutory time limit, type: integer, unit: 工作日, example: "10", constraints: {minimum: "0"}}
  - {name: 承诺时限, title: Promised time limit, type: integer, unit: 工作日, example: "1", constraints: {required: true, minimum: "0"}}
  - {name: 收费, title: Charges, type: string, example: 不收费, constraints: {required: true}}
  # 能 = Possible, 不能 = Not possible
  - {name: 网上办, title: Online, type: string, example: 能, constraints: {required: true, enum: [能, 不能]}}
  - {name: 主管部门, title: Department in charge, type: string, example: 县人力社保局}
primaryKey: [序号]
row: {title: 事项, outcome: 材料, notes: [窗口, 收费], facts: [承诺时限]}
disclosure:
  category: services
  question: 这件事在哪个窗口办，带什么，几天办好，收不收钱？
  layout: register
  cadence: standing
  applies_to: [village, community, township]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    all:
      question: 这里能办哪些事？
      say: "这里能办{事项:list}。"
    service:
      question: "{事项}怎么办？"
      each: 事项
      say: "{事项}的窗口：{窗口}；材料：{材料}；承诺 {承诺时限}办好；收费：{收费}。"
  laws:
    budget: {rules: [{plan: 法定时限, actual: 承诺时限}]}

name: service_hall
title: 办事服务
description: 便民服务站办理和代收的事项：窗口、材料、时限和收费
fields:
  - {name: 序号, type: integer, example: "1", role: number, constraints: {required: true, unique: true, minimum: "1"}}
  - {name: 事项, type: string, example: 城乡居民养老保险参保登记, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 类别, type: string, example: 社保, role: category, words: [社保, 医保, 民政, 残联, 自然资源, 信访, 调解, 警务, 禁毒, 流动人口, 其他], constraints: {required: true}}
  - {name: 窗口, type: string, example: 1 号综合窗口, constraints: {required: true}}
  - {name: 材料, type: string, example: 本人身份证件, constraints: {required: true, maxLength: 200}}
  - {name: 法定时限, type: integer, unit: 工作日, example: "10", constraints: {minimum: "0"}}
  - {name: 承诺时限, type: integer, unit: 工作日, example: "1", constraints: {required: true, minimum: "0"}}
  - {name: 收费, type: string, example: 不收费, constraints: {required: true}}
  - {name: 网上办, type: string, example: 能, constraints: {required: true, enum: [能, 不能]}}
  - {name: 主管部门, type: string, example: 县人力社保局}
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
      asked: [村里能办哪些事, 便民服务站办什么, 办事去哪个窗口]
      say: "这里能办{事项:list}。"
    service:
      question: "{事项}怎么办？"
      asked: ["{事项}在哪里办", "{事项}要带什么材料", "{事项}几天办好", "{事项}收不收钱"]
      each: 事项
      say: "{事项}的窗口：{窗口}；材料：{材料}；承诺 {承诺时限}办好；收费：{收费}。"
  laws:
    budget: {rules: [{plan: 法定时限, actual: 承诺时限}]}

# Accounts receivable. Each amount owed to the village: how much is due, how much was received, how much is
# outstanding and when it is to be paid.
name: receivables
title: 应收款
description: 别人欠村里的每一笔：应收多少、已收多少、还差多少、约定哪天还
vocabulary: vocabulary/receivables.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: Y01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 对方, title: Other party, type: string, example: 四组鱼塘承包户, constraints: {required: true, maxLength: 60}}
  - {name: 事由, title: Cause, type: string, example: 鱼塘承包费（合同 2025-02）, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 合同号, title: Contract number, type: string, example: "2025-02"}
  - {name: 应收, title: Due, type: number, unit: 元, step: "0.01", example: "15600.00", constraints: {required: true, minimum: "0"}}
  - {name: 已收, title: Received so far, type: number, unit: 元, step: "0.01", example: "8000.00", constraints: {required: true, minimum: "0"}}
  - {name: 尚欠, title: Outstanding, type: number, unit: 元, step: "0.01", example: "7600.00", role: balance, constraints: {required: true, minimum: "0"}}
  - {name: 约定日, title: Agreed date, type: date, example: "2026-03-31"}
  - {name: 催收情况, title: Steps to collect, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 对方, outcome: 事由, amount: 尚欠, facts: [约定日]}
disclosure:
  category: finance
  question: 哪些钱该收还没收回来，拖了多久？
  layout: register
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      having: 尚欠
      time: record
      say: "应收款还有 {尚欠:sum}没有收回。"
      none: 表里没有未收回的应收款。
      heading: 还没有收回
      figure: "尚欠:sum"
      lines: {title: 该向谁收, by: 对方, figure: "尚欠:sum", note: "{事由:list}"}
    debtor:
      question: "{对方}欠{主体:list}多少钱？"
      each: 对方
      having: 尚欠
      time: record
      say: "{对方}欠{主体:list} {尚欠:sum}，是{事由:list}。"
      heading: "{对方}欠{主体:list}"
      figure: "尚欠:sum"
  laws:
    sums: {rules: [{is: 尚欠, of: [应收], less: [已收]}]}
    ageing: {rules: [{due: 约定日, open: 尚欠}]}
    reference: {rules: [{column: 合同号, item: contracts, to: 合同号}]}

name: receivables
title: 应收款
description: 别人欠村里的每一笔：应收多少、已收多少、还差多少、约定哪天还
fields:
  - {name: 编号, type: string, example: Y01, constraints: {required: true, unique: true}}
  - {name: 主体, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 对方, type: string, example: 四组鱼塘承包户, aliases: [欠款人, 欠款单位, 单位名称, 欠款单位(个人), 单位或个人], constraints: {required: true, maxLength: 60}}
  - {name: 事由, type: string, example: 鱼塘承包费（合同 2025-02）, role: lead, aliases: [欠款事由, 欠款原因, 摘要], constraints: {required: true, maxLength: 60}}
  - {name: 合同号, type: string, example: "2025-02"}
  - {name: 应收, type: number, unit: 元, step: "0.01", example: "15600.00", aliases: [应收金额, 应收款, 欠款金额], constraints: {required: true, minimum: "0"}}
  - {name: 已收, type: number, unit: 元, step: "0.01", example: "8000.00", aliases: [已收金额, 已还金额, 已收回], constraints: {required: true, minimum: "0"}}
  - {name: 尚欠, type: number, unit: 元, step: "0.01", example: "7600.00", role: balance, aliases: [尚欠金额, 未收金额, 欠款余额, 余额, 欠收], constraints: {required: true, minimum: "0"}}
  - {name: 约定日, type: date, example: "2026-03-31", aliases: [约定还款日期, 到期日, 还款日期, 约定日期]}
  - {name: 催收情况, type: string, constraints: {maxLength: 100}}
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
      asked: [应收款有多少, 哪些钱该收没收, 旧欠有多少]
      having: 尚欠
      time: record
      say: "应收款还有 {尚欠:sum}没有收回。"
      none: 表里没有未收回的应收款。
      heading: 还没有收回
      figure: "尚欠:sum"
      lines: {title: 该向谁收, by: 对方, figure: "尚欠:sum", note: "{事由:list}"}
    debtor:
      question: "{对方}欠{主体:list}多少钱？"
      asked: ["{对方}欠多少钱", "{对方}欠村里多少钱"]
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

# Donated money and goods. Money and goods donated: what was in hand from the last period, what came in, what
# was used and what is left; anything unused carries over to the next period.
name: donations
title: 捐赠款物
description: 社会捐来的钱和东西：上期存多少、收到多少、用了多少、还存多少；没用完的，下一期接着列
vocabulary: vocabulary/donations.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: K01, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 收到日, title: Date received, type: date, example: "2026-01-15", role: date, constraints: {required: true}}
  - {name: 捐赠方, title: Donor, type: string, example: 返乡企业, constraints: {required: true, maxLength: 60}}
  - {name: 款物, title: Money or goods, type: string, example: 春节敬老款, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 计量单位, title: Unit of measure, type: string, example: 元, role: measure, constraints: {maxLength: 10}}
  - {name: 上期结存, title: Stock from last period, type: number, step: "0.01", example: "0.00", derived: true, constraints: {minimum: "0"}}
  - {name: 收到, title: Amount received, type: number, step: "0.01", example: "5000.00", constraints: {required: true, minimum: "0"}}
  - {name: 使用, title: Used, type: number, step: "0.01", example: "4940.00", constraints: {minimum: "0"}}
  - {name: 结存, title: Stock left, type: number, step: "0.01", example: "60.00", derived: true, constraints: {minimum: "0"}}
  - {name: 折价, title: Value, type: number, unit: 元, step: "0.01", example: "5000.00", description: 本期收到的值多少钱；上期接着列的写 0, constraints: {minimum: "0"}}
  - {name: 用在哪里, title: What it was used for, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 款物, outcome: 用在哪里, notes: [捐赠方], facts: [收到, 使用, 结存]}
disclosure:
  category: finance
  question: 别人捐的钱和东西，用到哪里去了？
  layout: register
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      having: 收到
      counts: 笔
      say: "新收到的捐赠：{款物:list}。"
      none: 没有新收到的捐赠。
      also:
        - {having: 收到, where: {计量单位: [元, 万元]}, say: "其中捐款 {收到:sum}。"}
        - {having: 收到, say: "已折价的合计 {折价:sum}。"}
        - {having: 使用, where: {计量单位: [元, 万元]}, say: "动用捐款 {count}，共 {使用:sum}。"}
        - {over: year, having: 收到, say: "共收到捐赠 {count}。"}
        - {over: year, having: 收到, where: {计量单位: [元, 万元]}, say: "其中捐款 {收到:sum}。"}
      lines:
        title: 收到什么，用在哪里
        by: 款物
        where: {}
        also:
          - {having: 上期结存, say: "上期结存 {上期结存:sum}"}
          - {having: 收到, say: "收到 {收到:sum}"}
          - {having: 使用, say: "用了 {使用:sum}"}
          - {say: "{用在哪里:list}"}
  laws:
    sums: {rules: [{is: 结存, of: [上期结存, 收到], less: [使用]}]}
    continuity: {by: [主体, 编号], opening: 上期结存, closing: 结存}

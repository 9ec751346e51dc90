name: donations
title: 捐赠款物
description: 社会捐来的钱和东西：上期存多少、收到多少、用了多少、还存多少；没用完的，下一期接着列
fields:
  - {name: 编号, type: string, example: K01, constraints: {required: true, unique: true}}
  - {name: 主体, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 收到日, type: date, example: "2026-01-15", role: date, aliases: [日期, 捐赠日期, 接收日期, 收到日期], constraints: {required: true}}
  - {name: 捐赠方, type: string, example: 返乡企业, aliases: [捐赠人, 捐赠单位, 捐赠单位(个人), 捐款人], constraints: {required: true, maxLength: 60}}
  - {name: 款物, type: string, example: 春节敬老款, role: lead, aliases: [品名, 捐赠内容, 捐赠物品, 款物名称], constraints: {required: true, maxLength: 60}}
  - {name: 计量单位, type: string, example: 元, role: measure, constraints: {maxLength: 10}}
  - {name: 上期结存, type: number, step: "0.01", example: "0.00", aliases: [期初结存], derived: true, constraints: {minimum: "0"}}
  - {name: 收到, type: number, step: "0.01", example: "5000.00", aliases: [本期收到, 金额, 捐款金额, 捐赠金额], constraints: {required: true, minimum: "0"}}
  - {name: 使用, type: number, step: "0.01", example: "4940.00", aliases: [本期使用], constraints: {minimum: "0"}}
  - {name: 结存, type: number, step: "0.01", example: "60.00", aliases: [期末结存], derived: true, constraints: {minimum: "0"}}
  - {name: 折价, type: number, unit: 元, step: "0.01", example: "5000.00", aliases: [估值], description: 本期收到的值多少钱；上期接着列的写 0, constraints: {minimum: "0"}}
  - {name: 用在哪里, type: string, aliases: [用途, 使用去向, 使用情况], constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 款物, outcome: 用在哪里, notes: [捐赠方], facts: [收到, 使用, 结存]}
disclosure:
  category: finance
  question: 别人捐的钱和东西，用到哪里去了？
  layout: register
  called: [捐赠, 捐款, 捐物]
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      asked: [收到多少捐款, 别人捐了什么, 捐的钱用到哪里了]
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

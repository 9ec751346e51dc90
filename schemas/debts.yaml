# Receivables and debts. What others owe the village and what the village owes others, with the opening
# balance, increases, decreases and closing balance of each item.
name: debts
title: 债权债务
description: 别人欠村里的、村里欠别人的：每一笔期初多少、增减多少、期末多少
vocabulary: vocabulary/debts.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: Z01, role: series, constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  # 应收款 = Accounts receivable, 借款 = Loan, 应付款 = Accounts payable, 其他债权 = Other claim,
  # 其他债务 = Other debt
  - {name: 种类, title: Kind, type: string, example: 应付款, role: category, constraints: {required: true, enum: [应收款, 借款, 应付款, 其他债权, 其他债务]}}
  - {name: 对方, title: Other party, type: string, example: 县农机服务公司, constraints: {required: true, maxLength: 40}}
  - {name: 事由, title: Cause, type: string, example: 烘干机设备尾款, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 期初余额, title: Opening balance, type: number, unit: 元, step: "0.01", example: "20000.00", role: opening, derived: true, constraints: {minimum: "0"}}
  - {name: 本期增加, title: Added this period, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {minimum: "0"}}
  - {name: 本期减少, title: Reduced this period, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {minimum: "0"}}
  - {name: 期末余额, title: Closing balance, type: number, unit: 元, step: "0.01", example: "20000.00", role: closing, derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 约定日, title: Agreed date, type: date, example: "2026-12-31"}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 对方, outcome: 事由, amount: 期末余额, facts: [约定日], state: 种类}
disclosure:
  category: finance
  question: 谁欠村里的钱，村里又欠谁的钱，什么时候还？
  layout: statement
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    owed:
      question: 欠别人多少钱，欠谁的？
      having: 期末余额
      time: end
      where: {种类: [借款, 应付款, 其他债务]}
      say: "一共欠别人 {期末余额:sum}。"
      none: 表里没有欠别人的钱。
      also:
        - {where: {种类: [借款, 应付款, 其他债务]}, say: "欠的钱{期末余额:change}。"}
        - {where: {种类: [应收款, 其他债权]}, having: 期末余额, say: "别人还欠我们 {期末余额:sum}。"}
      heading: 一共欠别人
      figure: "期末余额:sum"
      lines:
        title: 欠谁的
        by: 对方
        figure: "期末余额:sum"
        note: "{事由:list}"
        out: true
        also:
          - {say: "约定{约定日}还"}
    due:
      question: 别人欠我们多少钱，是谁欠的？
      having: 期末余额
      counts: 笔
      time: end
      where: {种类: [应收款, 其他债权]}
      say: "别人还欠我们 {期末余额:sum}，共 {count}。"
      none: 表里没有别人欠我们的钱。
      heading: 别人欠我们
      figure: "期末余额:sum"
      lines: {title: 该向谁收, by: 对方, figure: "期末余额:sum", note: "{事由:list}"}
    loans:
      question: 借款还有多少没有还？
      having: 期末余额
      time: end
      where: {种类: [借款]}
      say: "借款还有 {期末余额:sum}没有还，是向{对方:list}借的。"
      none: 表里记作「借款」的，没有未还的。
      also:
        - {where: {种类: [其他债务]}, having: 期末余额, say: "另有记作其他债务的 {期末余额:sum}，是{事由:list}。"}
      heading: 借款还欠
      figure: "期末余额:sum"
    entity_owes:
      question: "{主体}欠别人多少钱？"
      each: 主体
      having: 期末余额
      counts: 笔
      time: end
      where: {种类: [借款, 应付款, 其他债务]}
      say: "{主体}欠别人 {期末余额:sum}，共 {count}。"
      heading: "{主体}欠别人"
      figure: "期末余额:sum"
    creditor:
      question: "{主体:list}欠{对方}多少钱？"
      each: 对方
      having: 期末余额
      time: end
      where: {种类: [借款, 应付款, 其他债务]}
      say: "{主体:list}欠{对方} {期末余额:sum}，是{事由:list}。"
      also:
        - {where: {种类: [借款, 应付款, 其他债务]}, having: 期末余额, rows: several, say: "表里写的还款日是{约定日:list}。"}
      heading: "{主体:list}欠{对方}"
      figure: "期末余额:sum"
    debtor:
      question: "{对方}欠{主体:list}多少钱？"
      each: 对方
      having: 期末余额
      time: end
      where: {种类: [应收款, 其他债权]}
      say: "{对方}欠{主体:list} {期末余额:sum}，是{事由:list}。"
      heading: "{对方}欠{主体:list}"
      figure: "期末余额:sum"
    repaid:
      question: "{主体:list}欠{对方}多少钱？"
      each: 对方
      rows: one
      time: end
      where: {种类: [借款, 应付款, 其他债务], 期末余额: ["0"]}
      say: "{主体}欠{对方}的{事由}，余额是 {期末余额}。"
  laws:
    sums: {rules: [{is: 期末余额, of: [期初余额, 本期增加], less: [本期减少]}]}
    continuity: {by: [主体, 编号], opening: 期初余额, closing: 期末余额}

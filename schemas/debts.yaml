name: debts
title: 债权债务
description: 别人欠村里的、村里欠别人的：每一笔期初多少、增减多少、期末多少
fields:
  - {name: 编号, type: string, example: Z01, role: series, constraints: {required: true, unique: true}}
  - {name: 主体, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 种类, type: string, example: 应付款, role: category, aliases: [类别, 类型, 款项性质, 债务类型, 债权债务类型, 科目, 科目名称, 会计科目], constraints: {required: true, enum: [应收款, 借款, 应付款, 其他债权, 其他债务]}}
  - {name: 对方, type: string, example: 县农机服务公司, aliases: [单位名称, 债权人, 债务人, 对方单位, 单位(个人), 单位或个人名称, 往来单位, 单位或个人, 往来单位或个人, 姓名或单位, 户名], constraints: {required: true, maxLength: 40}}
  - {name: 事由, type: string, example: 烘干机设备尾款, role: lead, aliases: [摘要, 用途, 欠款事由, 欠款原因, 形成原因, 借款用途, 款项内容, 项目], constraints: {required: true, maxLength: 60}}
  - {name: 期初余额, type: number, unit: 元, step: "0.01", example: "20000.00", role: opening, aliases: [年初余额, 上期余额, 年初数, 期初数], derived: true, constraints: {minimum: "0"}}
  - {name: 本期增加, type: number, unit: 元, step: "0.01", example: "0.00", aliases: [本年增加, 本季增加], constraints: {minimum: "0"}}
  - {name: 本期减少, type: number, unit: 元, step: "0.01", example: "0.00", aliases: [本年减少, 本季减少, 本年收回, 本年归还], constraints: {minimum: "0"}}
  - {name: 期末余额, type: number, unit: 元, step: "0.01", example: "20000.00", role: closing, aliases: [年末余额, 年末数, 期末数, 本期余额, 余额, 金额, 欠款金额, 欠款余额, 尚欠金额, 未还金额, 债务金额, 债权金额], derived: true, constraints: {required: true, minimum: "0"}}
  - {name: 约定日, type: date, example: "2026-12-31", aliases: [到期日]}
  - {name: 备注, type: string, constraints: {maxLength: 100}}
primaryKey: [编号]
row: {title: 对方, outcome: 事由, amount: 期末余额, facts: [约定日], state: 种类}
disclosure:
  category: finance
  question: 谁欠村里的钱，村里又欠谁的钱，什么时候还？
  layout: statement
  called: [往来款, 往来明细, 债权, 债务, 欠款情况, 欠款明细, 应付款, 借款情况, 贷款情况]
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    owed:
      question: 欠别人多少钱，欠谁的？
      asked: [村里一共欠了多少钱, 村里一共欠外面多少钱, 村里欠了多少钱，欠谁的, 欠谁的钱, 一共有多少外债, 村里欠了多少债, 村里还有多少外债, 村里拉了多少饥荒, 还有多少钱要还, 还有多少账要还, 还有多少钱没还, 还要还多少钱, 要还多少钱]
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
      asked: [别人一共欠村里多少钱, 别人欠多少钱, 欠村里多少钱, 欠集体多少钱, 别人一共欠集体多少钱, 谁欠集体的钱, 谁欠村里的钱, 谁欠村里的钱没还, 村里的钱谁欠着, 还有多少钱没收回来, 还有多少钱要收, 有多少钱要收, 还有多少欠款没收, 债权有多少]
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
      asked: [村里有多少贷款, 贷款还有多少钱, 贷款还有多少钱没还, 贷款还欠多少钱, 贷款还完没有]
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
      asked: ["{主体}欠了多少钱", "{主体}一共欠了多少钱"]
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
      asked: ["欠{对方}多少钱", "{对方}的钱什么时候还", "{事由:list}还欠多少钱"]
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
      asked: ["{对方}欠多少钱", "{对方}欠村里多少钱"]
      each: 对方
      having: 期末余额
      time: end
      where: {种类: [应收款, 其他债权]}
      say: "{对方}欠{主体:list} {期末余额:sum}，是{事由:list}。"
      heading: "{对方}欠{主体:list}"
      figure: "期末余额:sum"
    repaid:
      question: "{主体:list}欠{对方}多少钱？"
      asked: ["欠{对方}多少钱", "{对方}的钱还完没有"]
      each: 对方
      rows: one
      time: end
      where: {种类: [借款, 应付款, 其他债务], 期末余额: ["0"]}
      say: "{主体}欠{对方}的{事由}，余额是 {期末余额}。"
  laws:
    sums: {rules: [{is: 期末余额, of: [期初余额, 本期增加], less: [本期减少]}]}
    continuity: {by: [主体, 编号], opening: 期初余额, closing: 期末余额}

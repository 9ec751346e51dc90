# Financial statement. Income, expenses and balances for a month, quarter or year, totalled by item.
name: finance_summary
title: 财务收支报表
description: 一个月、一个季度或一年里，按项目汇总的收支与结余
vocabulary: vocabulary/finance_summary.yaml
fields:
  - {name: 行次, title: Line, type: string, example: "1", constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, default: 集体, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  # 上期结余 = Previous balance, 收入 = Income, 支出 = Expense, 本期结余 = Balance for the period
  - name: 类别
    title: Category
    type: string
    example: 收入
    role: kind
    constraints: {required: true, enum: [上期结余, 收入, 支出, 本期结余]}
  - {name: 项目, title: Item, type: string, example: 发包收入, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "18000.00", role: amount, derived: true, constraints: {required: true}}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 100}}
row: {title: 项目, amount: 金额, notes: [主体, 类别]}
primaryKey: [行次]
disclosure:
  category: finance
  question: 这一期各项收了多少、花了多少？
  layout: statement
  cadence: quarterly
  also_covers: [month, half, year]
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary: {}
    income: {}
  laws:
    period_balance: {by: [主体], kind: 类别, amount: 金额, label: 项目, total: 合计, opening: 上期结余, income: 收入, expense: 支出, closing: 本期结余}
    continuity: {by: [主体]}
    total: {by: [主体, 类别], label: 项目, total: 合计, of: [金额]}
    of_which: {rules: [{label: 项目, of: [金额], by: [主体, 类别]}]}
    cross_total:
      rules:
        - of: 金额
          by: [主体, 项目]
          where: {类别: [收入], 项目: [发包收入, 租赁收入, 经营收入, 投资收益, 财政补助, 社会捐赠, 利息, 其他收入]}
          item: finance
          other: 收入
          other_by: [主体, 类别]
        - of: 金额
          by: [主体, 项目]
          where: {类别: [支出], 项目: [干部报酬, 误工补贴, 办公费, 水电费, 维修养护, 工程建设, 公益事业, 环境卫生, 会议学习, 福利慰问, 其他支出]}
          item: finance
          other: 支出
          other_by: [主体, 类别]
        - of: 金额
          by: [主体, 项目]
          where: {类别: [本期结余], 项目: [现金, 银行]}
          item: finance
          other: 结余
          other_by: [主体, 账户]
          other_series: [主体, 账户]
        # These categories are compared only if the ledger uses them. Otherwise they are part of other income
        # or expenses.
        - of: 金额
          by: [主体, 项目]
          where: {类别: [收入], 项目: [借入款, 收回借款, 押金, 代收代付, 存款投资]}
          item: finance
          other: 收入
          other_by: [主体, 类别]
          if_used: 类别
        - of: 金额
          by: [主体, 项目]
          where: {类别: [支出], 项目: [税费, 分红, 归还借款, 借出款, 押金, 代收代付, 存款投资]}
          item: finance
          other: 支出
          other_by: [主体, 类别]
          if_used: 类别

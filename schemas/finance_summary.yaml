name: finance_summary
title: 财务收支报表
description: 每季度按核算主体和项目汇总的收支与结余
fields:
  - {name: 行次, type: string, example: "1", constraints: {required: true, unique: true}}
  - {name: 主体, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 类别, type: string, example: 收入, role: kind, constraints: {required: true, enum: [上期结余, 收入, 支出, 本期结余]}}
  - {name: 项目, type: string, example: 发包收入, role: lead, constraints: {required: true, maxLength: 40}}
  - {name: 金额, type: number, unit: 元, step: "0.01", example: "18000.00", role: amount, aliases: ["金额(元)"], derived: true, constraints: {required: true}}
  - {name: 说明, type: string, constraints: {maxLength: 100}}
primaryKey: [行次]
disclosure:
  category: finance
  question: 这个季度各项收了多少、花了多少，和账上对得上吗？
  layout: statement
  called: [收支汇总, 财务收支汇总, 收支报表, 收支总表]
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      question: 当季收了多少，花了多少？
      asked: [这个季度收了多少花了多少, 季度收支报表, 上个季度的账]
      where: {类别: [支出], 项目: [合计]}
      say: "支出 {金额:sum}。"
      also:
        - {where: {类别: [支出], 项目: [归还借款, 借出款, 押金, 代收代付, 存款投资]}, say: "其中{项目:list} {金额:sum}，不是花掉的。"}
        - {where: {类别: [收入], 项目: [合计]}, say: "收入 {金额:sum}。"}
        - {where: {类别: [收入], 项目: [借入款, 收回借款, 押金, 代收代付, 存款投资]}, say: "其中{项目:list} {金额:sum}，不是挣的。"}
        - {where: {类别: [本期结余], 项目: [合计]}, say: "期末结余 {金额:sum}。"}
      heading: 当季支出
      figure: "金额:sum"
    income:
      question: 当季收了多少？
      asked: [这个季度收入多少]
      where: {类别: [收入], 项目: [合计]}
      say: "收入 {金额:sum}。"
      also:
        - {where: {类别: [收入], 项目: [借入款, 收回借款, 押金, 代收代付, 存款投资]}, say: "其中{项目:list} {金额:sum}，不是挣的。"}
        - {where: {类别: [本期结余], 项目: [合计]}, say: "期末结余 {金额:sum}。"}
      heading: 当季收入
      figure: "金额:sum"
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
        # 这几类，账上分出来了才比：没有分的，记在其他收入、其他支出里。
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

# Labels in a title whose number is not an amount, as in "Month: 7". The value says what the number is.
en:
  words: {
    period: period, month: month, quarter: quarter, year: year, unit: other, units: other, scale: other,
    date: other, version: other, page: other, round: other, instalment: other, installment: other, batch: other,
    id: other, code: other, number: other, "no": other, account: other, group: other, phone: other,
    households: other, population: other}
  fillers: [the, of, for, reporting, report, accounting, statement, village]
zh:
  words: {
    期间: period, 月份: month, 月: month, 季度: quarter, 年份: year, 年度: year, 年: year, 单位: other,
    日期: other, 版本: other, 页码: other, 批次: other, 编号: other, 代码: other, 账号: other, 账户: other, 组别: other,
    电话: other, 户数: other, 人口: other}
  fillers: [所属, 会计, 报告, 村, 金额, 联系]

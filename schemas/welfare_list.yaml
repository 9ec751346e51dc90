# Minimum living allowance, hardship support and relief. The number of people covered, rate and amount of the
# minimum living allowance (dibao), extreme hardship support and temporary relief; reasons and health details
# are not recorded.
name: welfare_list
title: 低保特困救助公示
description: 低保、特困供养和临时救助的保障人数、标准和金额；不写原因和身体状况
vocabulary: vocabulary/welfare_list.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 组, title: Group, type: string, example: 一组, role: group}
  - {name: 户主, title: Head of household, type: string, example: 田某甲, role: person, constraints: {required: true, maxLength: 60}}
  # 低保 = Minimum living allowance (dibao), 特困供养 = Destitute support, 临时救助 = Temporary relief
  - {name: 类别, title: Category, type: string, example: 低保, role: category, constraints: {required: true, enum: [低保, 特困供养, 临时救助]}}
  - {name: 保障人数, title: People covered, type: integer, unit: 人, example: "2", constraints: {minimum: "1"}}
  - {name: 数量, title: Quantity, type: integer, example: "3", role: quantity, description: 发了几个月或几次, constraints: {minimum: "1"}}
  # 月 = Month, 次 = Times
  - {name: 单位, title: Unit, type: string, example: 月, role: measure, constraints: {enum: [月, 次]}}
  - {name: 标准, title: Standard, type: number, unit: 元, step: "0.01", example: "420.00", role: standard, description: 这一户一个月或一次的钱；乘以数量就是金额, constraints: {minimum: "0"}}
  - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "1260.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 起始年月, title: Since (year and month), type: string, example: "2025-04", constraints: {pattern: "[0-9]{4}-[01][0-9]"}}
primaryKey: [编号]
disclosure:
  category: welfare
  question: 谁家享受低保和救助，按什么标准，发了多少？
  layout: list
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35, SA20-1], community: [RC25-34, SA20-1]}
  private: true
  privacy: {户主: hidden, 组: hidden}
  schemes: {dibao: 低保, tekun: 特困供养, linshi: 临时救助}
  reminders:
    - {until: display, say: "核对{title}名单"}
  guides:
    published:
      asked: [救助的决定在哪里公布，个人信息保密吗？]
      articles: {village: [SAL26-45, SAL26-11], community: [SAL26-45, SAL26-11]}
  answers:
    dibao:
      question: 低保有几户，发了多少钱？
      counts: 户
      closed: 这是各类救助的合计。
      where: {类别: [低保]}
      say: "名单上低保有 {count}。"
      also:
        - {where: {类别: [低保]}, say: "保障 {保障人数:sum}。"}
        - {where: {类别: [低保], 单位: [月]}, having: 数量, say: "按月发的每户每月 {标准:range}，发 {数量:range}。"}
        - {where: {类别: [低保], 金额: ["0"]}, say: "{类别}有 {count}这次的金额是 0。"}
        - {where: {类别: [低保]}, say: "本次合计 {金额:sum}。"}
        - {where: {类别: [低保]}, this_year: 起始年月, say: "{类别}{year}年新纳入 {count}。"}
        - {where: {类别: [特困供养]}, say: "另有特困供养 {count}，{金额:sum}。"}
        - {where: {类别: [临时救助]}, say: "另有临时救助 {count}，{金额:sum}。"}
      heading: 低保
      figure: count
    tekun:
      question: 特困供养有几户，发了多少钱？
      counts: 户
      where: {类别: [特困供养]}
      say: "名单上特困供养有 {count}。"
      also:
        - {where: {类别: [特困供养]}, say: "保障 {保障人数:sum}。"}
        - {where: {类别: [特困供养], 单位: [月]}, having: 数量, say: "按月发的每户每月 {标准:range}，发 {数量:range}。"}
        - {where: {类别: [特困供养], 金额: ["0"]}, say: "{类别}有 {count}这次的金额是 0。"}
        - {where: {类别: [特困供养]}, say: "本次合计 {金额:sum}。"}
        - {where: {类别: [特困供养]}, this_year: 起始年月, say: "{类别}{year}年新纳入 {count}。"}
        - {where: {类别: [低保]}, say: "另有低保 {count}，{金额:sum}。"}
        - {where: {类别: [临时救助]}, say: "另有临时救助 {count}，{金额:sum}。"}
      heading: 特困供养
      figure: count
    dibao_monthly:
      question: 低保一个月多少钱？
      counts: 户
      where: {类别: [低保], 单位: [月]}
      having: 数量
      say: "名单上按月领低保的有 {count}，每户每月 {标准:range}。"
    tekun_monthly:
      question: 特困供养一个月多少钱？
      counts: 户
      where: {类别: [特困供养], 单位: [月]}
      having: 数量
      say: "名单上按月领特困供养的有 {count}，每户每月 {标准:range}。"
    linshi:
      question: 临时救助有几户，一共多少钱？
      counts: 户
      where: {类别: [临时救助]}
      say: "名单上临时救助 {count}，合计 {金额:sum}。"
      also:
        - {where: {类别: [临时救助], 金额: ["0"]}, say: "{类别}有 {count}这次的金额是 0。"}
      heading: 临时救助合计
      figure: "金额:sum"
  laws:
    product: {of: [数量, 标准], is: 金额}
    repeated: {rules: [{columns: [组, 户主], where: {类别: [低保, 特困供养]}}]}
    requires: {rules: [{filled: [起始年月], if_used: 起始年月, where: {类别: [低保, 特困供养]}}]}
    exclusive: {rules: [{columns: [组, 户主], schemes: [dibao, tekun]}]}

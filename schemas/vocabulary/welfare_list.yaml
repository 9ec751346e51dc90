# Words by which cunwu recognises the files and questions of ../welfare_list.yaml. See ../README.md.
fields:
  组:  # Group
    aliases: [
      组别, 村民小组, 村组, 社, 小组, 所在组, 所属组, 组名, 村小组, group, village group, villager group, team]
  户主:  # Head of household
    aliases: [
      户主姓名, 姓名, name, full name, household, household head, head of household, householder, recipient,
      recipient name, beneficiary, farmer, farmer name]
  类别:  # Category
    aliases: [救助类别, 救助类型, 补贴项目, category]
  保障人数:  # People covered
    aliases: [享受人数, 人数, 保障人口]
  数量:  # Quantity
    aliases: [月数, quantity, qty]
  单位:  # Unit
    aliases: [unit]
    spellings:
      月: [month, months]
  标准:  # Standard
    aliases: [
      月标准, 月保障金额, 月发放标准, 保障标准, 救助标准, 月保障金, 月保障金(元), 月发放金额, 月补助金额,
      月救助金额, 月低保金, 月金额, rate, standard, unit rate, subsidy rate]
  金额:  # Amount
    aliases: [
      金额(元), 发放金额, 救助金额, 救助金, 救助资金, 补贴金额, 补助金额, 低保金, amount, total, total amount,
      amount paid, subsidy amount, payment]
    fillers: [发放, 实发, 实际, 合计, total, paid, received]
# A cell that consists of one of these English words is read as the Chinese word.
glossary:
  序号: ["no", "#", id, number, serial, serial no, serial number, seq, index]
  元: [yuan, cny, rmb, ¥]
  万元: [10k yuan, 10000 yuan, "10,000 yuan"]
  合计: [total, totals, grand total, sum]
  小计: [subtotal]
  电话: [phone, phone number, telephone, mobile]
  身份证号: [id card, id number, id card number, national id]
  银行账号: [account number, card number, bank card, bank account, bank account number]
  月数: [months]
  人数: [persons, people, household size]
  月标准: [monthly rate, monthly amount, rate per month]
  元/月: [yuan/month, cny/month, yuan per month]
  发放日期: [date, date paid, paid on, payment date]
  性别: [sex, gender]
  年龄: [age]
  住址: [address]
  原因: [reason]
disclosure:
  # Other titles that clerks give this record.
  called: [最低生活保障, 五保, 临时困难救助]
  answers:
    dibao:
      asked: [
        低保一共有几户, 低保有几户, 村里有多少低保户, 低保多少钱, 低保有几户一个月多少钱, 低保新加了几户,
        新增低保几户, 多少人领低保, 低保有多少人, 几户领低保]
    tekun:
      asked: [五保户一共有几户, 有多少五保户, 五保户有多少人]
    dibao_monthly:
      asked: [低保一个月给多少钱, 低保一个月发多少钱, 低保一个月能领多少钱, 低保一个月领多少钱]
    tekun_monthly:
      asked: [五保户一个月给多少钱, 五保户一个月发多少钱, 五保户一个月能领多少钱, 五保户一个月领多少钱]
    linshi:
      asked: [临时救助一共给了多少钱, 临时救助有几户, 几户得了临时救助]

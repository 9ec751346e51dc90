# Words by which cunwu recognises the files and questions of ../subsidy_totals.yaml. See ../README.md.
fields:
  补贴项目:  # Subsidy
    aliases: [
      项目, 名称, 补贴, 类别, 类型, scheme, subsidy, program, programme, item, type, category, 种类, 政策,
      grant, 内容, 事项, project]
    fillers: [
      惠农, 补贴, 补助, 资金, 政策, 名称, subsidy, name, of, 奖补, 补偿, 补奖, 奖励, 津贴, 发放, 兑付, 兑现,
      本月, 本季, 本季度, 季度, 本年, 全年, 年度, 本次, 共, 已, 惠民, 涉农, 财政, 项目, scheme, program,
      programme]
  组:  # Group
    aliases: [组别, 村民小组, 小组, group]
  户数:  # Number of households
    aliases: [
      农户数, 受益农户(户), households, household count, families, 户(户), 对象(户), 家庭数, 户次, 受益户(户)]
    fillers: [
      补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 受益, 享受, 涉及, 惠及, 覆盖, 领取, 保障, total,
      number of, no of, num, count, paid, covered, benefiting, beneficiary, recipient, 补偿, 补奖, 奖励, 津贴,
      兑现, 本月, 本季, 本季度, 季度, 本年, 全年, 年度, 本次, 共, 已, 受惠, 获补, 申报, 核定, 实发, 对象,
      群众, 养殖, 种植, 农, 牧, 渔, 数, 数量, receiving, eligible, served, enrolled]
    heads: [户数, households]
  人数:  # Number of people
    aliases: [persons, people, 人口, 对象(人), 群众(人), 人员(人), 人员数]
    fillers: [
      补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 受益, 享受, 涉及, 惠及, 覆盖, 领取, 保障, total,
      number of, no of, num, count, paid, covered, benefiting, beneficiary, recipient, 补偿, 补奖, 奖励, 津贴,
      兑现, 本月, 本季, 本季度, 季度, 本年, 全年, 年度, 本次, 共, 已, 受惠, 获补, 申报, 核定, 实发, 对象,
      群众, 养殖, 种植, 农, 牧, 渔, 数, 数量, receiving, eligible, served, enrolled]
    heads: [人数]
  对象数:  # Recipients
    aliases: [
      户数/人数, 人数/户数, 户数(人数), 人数(户数), 户(人)数, 人(户)数, 人次, recipients, beneficiaries,
      recipient count, farmers, 户(人), 人(户), 户/人, 户/人数, 对象(户/人), 对象(人/户), 笔数,
      beneficiary count]
    fillers: [
      补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 受益, total, number of, no of, num, count, paid,
      补偿, 补奖, 奖励, 津贴, 兑现, 本月, 本季, 本季度, 季度, 本年, 全年, 年度, 本次, 共, 已, 享受, 涉及,
      惠及, 覆盖, 领取, 受惠, 获补, 申报, 核定, 实发, 对象, 群众, 养殖, 种植, 农, 牧, 渔, 数, 数量, receiving,
      eligible, served, enrolled]
    heads: [人次, recipients, beneficiaries]
  面积:  # Area
    aliases: [亩数, area, area mu]
    fillers: [
      补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 种植, 核定, total, planted, covered, 补偿, 补奖,
      奖励, 津贴, 兑现, 本月, 本季, 本季度, 季度, 本年, 全年, 年度, 本次, 共, 已, 涉及, 耕地, 林地, 草场,
      草原, 作业, 申报, 验收, land, subsidised, subsidized]
    heads: [面积, 亩数, area]
  数量:  # Quantity
    aliases: [面积/数量, 数量/面积, 面积或数量, 面积(数量), 规模, quantity]
    fillers: [补贴, 补助, 奖补, 核定, total]
    heads: [数量, 台数, 只数]
  单位:  # Unit
    aliases: [计量单位, unit]
  头数:  # Head of livestock
    fillers: [补贴, 补助, 存栏, 出栏, 验收]
  标准:  # Standard
    aliases: [rate, standard, 单价, rate per mu]
    fillers: [
      补贴, 补助, 奖补, 发放, subsidy, payment, unit, 补偿, 补奖, 奖励, 津贴, 兑付, 兑现, 本月, 本季, 本季度,
      季度, 本年, 全年, 年度, 本次, 共, 已, 每亩, 每人, 每户, 亩均, 人均, 户均, 月, 执行, per unit,
      per household, per person, yuan]
    heads: [标准, rate]
  应发金额:  # Amount due
    aliases: [应发, 应发放金额, 应兑付金额, amount due]
  金额:  # Amount
    aliases: [
      合计, 总额, amount, amount yuan, total, 资金, 发放额, 补贴额, disbursed, 小计, 实发, 发放(元), 兑付(元),
      兑现(元), 补助(元), 发放(万元), 资金总量, 款, total paid]
    fillers: [
      补贴, 补助, 奖补, 发放, 兑付, 实际, 合计, 总, 本期, 实发, 已, 拨付, 资金, total, subsidy, grant, paid,
      out, disbursed, 补偿, 补奖, 奖励, 津贴, 兑现, 本月, 本季, 本季度, 季度, 本年, 全年, 年度, 本次, 共,
      到户, 打卡, 到账, distributed, payment, 上半年, 下半年, 第, 一季度, 二季度, 三季度, 四季度, 到位, 支付,
      下拨, 惠农, 惠民, 财政, 当月, 当季, 当年]
  发放时间:  # When it is paid
    aliases: [日期, 时间, date, paid on, 月份, month, paid in]
    fillers: [发放, 到账, 兑付, 拨付, 打卡, payment, paid, disbursement, of, 兑现, 完成]
    heads: [时间, 日期, date]
  发放方式:  # How paid
    aliases: [发放渠道, 兑付方式, method, payment method, 方式, 形式, 发放银行, 代发银行, channel, paid via]
    fillers: [发放, 兑付, 兑现, 支付, 拨付, payment]
    heads: [方式, 形式, method]
  资金来源:  # Source of funds
    aliases: [来源, source, funding source, 资金渠道, 资金性质, 资金级次, funded by, funding, source of funds]
    heads: [来源, source]
  主管部门:  # Department in charge
    aliases: [
      发放单位, 发放部门, agency, department, 部门, 主管单位, 责任单位, 实施单位, 拨款单位, 拨付单位,
      authority]
    fillers: [责任, 业务, 牵头, 实施, 拨付, responsible, issuing, paying]
    heads: [部门, 机关, agency, department, bureau]
  所属期:  # For the period
    aliases: [年度, 年份, 季度, 期间, 时段, 周期, year, quarter, period]
    fillers: [所属, 补贴, 发放]
  月数:  # Months
    aliases: [months]
    fillers: [发放, 补贴]
  发放范围:  # Who is covered
    aliases: [范围, 条件, 对象类别, eligibility]
    fillers: [发放, 补贴, 补助, 享受]
  批次:  # Batch
    aliases: [batch, round, instalment, installment, tranche, phase, 轮次, 期次, 批数, 第几批, 第几期, 第几轮]
    fillers: [发放, 兑付, 补贴, payment, "no", number]
  发放情况:  # Payment status
    aliases: [状态, 进度, 到账情况, 兑付情况, 是否发放, 是否到账, status]
    fillers: [发放, 兑付, 到位, payment]
    heads: [状态, 进度]
  政策依据:  # Policy basis
    aliases: [依据, 文号, 文件]
    fillers: [政策, 文件, 发放]
    heads: [依据, 文号]
  公示时间:  # Posted on
    aliases: [公示日期, 公示期]
  备注:  # Remarks
    aliases: [说明, note, notes, remarks, remark, comment, comments]
# A cell that consists of one of these English words is read as the Chinese word.
glossary:
  序号: ["no", number]
  元: [yuan, cny, rmb, ¥]
  万元: [10k yuan, 10000 yuan, "10,000 yuan"]
  亩: [mu]
  元/亩: [yuan/mu, cny/mu, rmb/mu, yuan per mu]
  合计: [total, totals, grand total]
disclosure:
  answers:
    summary:
      asked: [各项补贴一共多少钱]

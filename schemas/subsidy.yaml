name: subsidy
title: 补贴发放
description: 按户或按人发放的补贴：数量、标准和金额
fields:
  - {name: 编号, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 组, type: string, example: 一组, role: group, aliases: [组别, 村民小组, 社, 小组, 所在组, 所属组, 组名, 村组, 队, 生产队, 组(社), 村小组, group, village group, villager group, team]}
  - {name: 户主, type: string, example: 田某甲, role: person, aliases: [户主姓名, 姓名, 农户姓名, 农户, 领取人, 补贴对象, 享受人, 受益人, 领款人姓名, 户名, 农户名称, 承包方代表, 老人姓名, 发放对象, 对象姓名, 购机者姓名, 购机者, name, full name, household, household head, head of household, householder, recipient, recipient name, beneficiary, farmer, farmer name, 养殖户, 种植户], fillers: [姓名, 名称, name, of], constraints: {required: true, maxLength: 60}}
  - {name: 数量, type: number, step: "0.01", finer: true, example: "5.20", role: quantity, aliases: [补贴面积, "面积(亩)", 面积, 确权面积, 种植面积, 承包面积, 实际补贴面积, 核定面积, 申报面积, 实种面积, 播种面积, 耕地面积, 面积亩数, 亩数, 月数, 人数, 发放月数, 补贴数量, 补贴人数, 计补面积, 购买数量, quantity, qty], constraints: {minimum: "0"}}
  - {name: 单位, type: string, example: 亩, role: measure, aliases: [unit], spellings: {亩: [mu], 人: [person, persons], 户: [household, households], 月: [month, months], 台: [machine, machines], 头: [head]}, constraints: {enum: [亩, 人, 户, 月, 次, 台, 头, 株, 袋, 份, 个]}}
  - {name: 标准, type: number, unit: 元, step: "0.01", finer: true, example: "110.00", role: standard, aliases: [每亩标准, 月标准, 单价, 标准金额, 每亩补贴, 人均标准, 单台补贴额, rate, standard], fillers: [补贴, 补助, 奖补, 津贴, 发放, subsidy, unit], constraints: {minimum: "0"}}
  - {name: 金额, type: number, unit: 元, step: "0.01", example: "572.00", role: amount, aliases: ["金额(元)", 补贴金额, 发放金额, 实发金额, 补助金额, 应发金额, 实发, 合计金额, 补贴资金, 补贴额, 发放数, 发放额, 申请金额, 本期补贴, 本年补贴, 金额合计, 总补贴额, amount, total, total amount, amount paid, subsidy amount, payment, 补助资金, 奖补资金], fillers: [补贴, 补助, 奖补, 津贴, 发放, 兑付, 实际, 实发, 打卡, 合计, 总, 本期, total, subsidy, grant, paid, received], constraints: {required: true, minimum: "0"}}
  - {name: 备注, type: string, aliases: [note, notes, remark, remarks, comment, comments], constraints: {maxLength: 200}}
primaryKey: [编号]
# 整格是右边的英文时，照左边的词来读。
glossary:
  序号: ["no", "#", id, number, serial, serial no, serial number, seq, index]
  元: [yuan, cny, rmb, ¥]
  万元: [10k yuan, 10000 yuan, "10,000 yuan"]
  合计: [total, totals, grand total, sum]
  小计: [subtotal]
  电话: [phone, phone number, telephone, mobile]
  身份证号: [id card, id number, id card number, national id]
  银行账号: [account number, card number, bank card]
  月数: [months]
  人数: [persons, people, household size]
  月标准: [monthly rate, monthly amount, rate per month]
  元/月: [yuan/month, cny/month, yuan per month]
  发放日期: [date, date paid, paid on, payment date]
  性别: [sex, gender]
  年龄: [age]
  住址: [address]
  原因: [reason]
  面积: [area, land area, planted area, farmland area]
  亩: [mu]
  公顷: [ha, hectare, hectares]
  每亩标准: [rate per mu, yuan per mu, rate yuan per mu]
  元/亩: [yuan/mu, cny/mu, rmb/mu, yuan per mu]
disclosure:
  category: welfare
  question: 谁领了补贴，按什么标准，一共发了多少？
  layout: list
  cadence: quarterly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  private: true
  also_holds: subsidy_totals
  privacy: {户主: surname}
  # 要显示姓名的别的补贴，照样加一行「代号: 名称」。
  schemes:
    farmland: 耕地地力保护补贴
    elderly: 高龄津贴
    paddy-rice: 稻谷补贴
    grain-growers: 实际种粮农民一次性补贴
    farm-machines: 农机购置补贴
    crop-rotation: 耕地轮作补贴
    public-forest: 公益林补偿
    grain-for-green: 退耕还林补助
  yearly: [farmland, paddy-rice, grain-growers, farm-machines, crop-rotation, public-forest, grain-for-green]
  # 没有列在上面的补贴照原名公开。名称全由下面的词组成的才显示姓名，别的只显示合计。
  open_schemes:
    headings: [项目, 项目名称, 补贴类别, 补助类别, 发放项目, 津贴项目, scheme, subsidy, subsidy name, subsidy type, program, programme]
    general: [补贴, 津贴, 补助, 补偿, 奖补, 直补, 奖励, 资金, 金, 款, 惠农, 惠民, 涉农, 财政, 一卡通, 各项, 各类, 到户, 分户, 农户, 农民, 村民, 居民, 农村, 城乡, 人员, 对象, 家庭, 户, 关于, 领取, 享受, 情况, 花名册, 名册, 清册, 清单, subsidy, subsidies, allowance, payment, grant, compensation]
    harmless: [
      耕地, 地力, 保护, 农业, 支持, 农资, 综合, 良种, 种粮, 粮食, 粮油, 实际, 一次性, 种植, 生产, 生产者, 大户, 适度, 规模, 经营, 目标价格, 单产, 提升, 产业, 发展,
      稻谷, 水稻, 早稻, 中稻, 晚稻, 双季稻, 再生稻, 小麦, 冬小麦, 玉米, 大豆, 油菜, 花生, 棉花, 马铃薯, 青稞, 甘蔗, 油茶, 茶叶, 烟叶, 蔬菜, 果树, 中药材, 大棚,
      带状, 复合, 扩种, 轮作, 休耕, 复耕, 撂荒地, 深松, 整地, 保护性耕作, 秸秆, 还田, 利用, 地膜, 有机肥, 化肥, 种子, 育秧, 一喷三防, 土地流转, 农业保险, 保费,
      农机, 农机具, 购置, 应用, 报废, 更新, 作业, 养殖, 畜牧, 生猪, 能繁, 母猪, 母牛, 肉牛, 肉羊, 渔业, 休渔, 禁渔,
      公益林, 天然林, 森林, 生态, 效益, 停伐, 管护, 造林, 退耕, 还林, 还草, 草原, 禁牧, 草畜平衡, 湿地,
      高龄, 老人, 老年, 老年人, 周岁, 岁, 以上, 基础, 养老, 厕所, 改厕, 改造, 清洁取暖, 水库移民, 后期扶持,
      中央, 省级, 市级, 县级, 第一批, 第二批, 第三批, 春季, 秋季, 和, 与, 及,
      farmland, cultivated, arable, land, soil, fertility, protection, grain, rice, wheat, corn, maize, soybean, rapeseed, cotton, seed, crop, rotation,
      planting, growing, grower, producer, farm, farming, agricultural, machinery, purchase, forest, grassland, ecological, direct, elderly, senior, old, age]
  reminders:
    - {until: display, say: "核对{title}名单"}
  called: [奖补发放, 奖补名单, 补贴花名册, 补助名单, 补助公示, 补贴公示, 补贴名单, 补贴明细, 补贴表, 补贴资金, 补贴清册, 种粮补贴, 粮食直补, 地力补贴, 农资补贴, 农机补贴, 购置补贴, 岗位补贴, 良种补贴, 生态补偿, 公益林补偿, 退耕还林, 高龄补贴, 老年补贴, 发放花名册, 发放名单, 发放清册]
  answers:
    total:
      question: "{title}一共发了多少，按什么标准？"
      asked: ["{title}一共发了多少钱", "{title}有多少人领", "{title}发了没有", "{title}名单在哪看", "谁领了{title}", "{title}有没有我家"]
      counts: 笔
      say: "{title}名单共 {count}，合计 {金额:sum}。"
      also:
        - {say: "名单上的标准是每{单位} {标准:list}。"}
      heading: "{title}合计"
      figure: "金额:sum"
  laws:
    product: {of: [数量, 标准], is: 金额}
    repeated: {rules: [{columns: [组, 户主], where: {单位: [户]}}]}

# One subsidy's list of recipients for one period: who was paid, for what quantity, at what rate.
#
# The list names people, so it never enters the public history. It is kept in the folder that
# `private_content` names in site_config/county.yaml, usually in a separate repository. For public
# totals without names, see subsidy_totals.yaml. For the county's rates, see subsidy_standard.yaml.
#
# This is a Frictionless Table Schema. README.md explains the keys that cunwu adds, and which changes are
# logged as public corrections.

name: subsidy
title: 补贴发放  # Subsidies paid (logged)
description: 按户或按人发放的补贴：数量、标准和金额
vocabulary: vocabulary/subsidy.yaml  # Other headings and words that cunwu recognises, also in English

fields:
  # The row's number in this file. If the column is missing, cunwu numbers the rows.
  - name: 编号
    title: Reference
    type: string
    example: "001"
    constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}

  # The villagers' group, a part of the village, to which the household belongs.
  - name: 组
    title: Group
    type: string
    example: 一组
    role: group

  # Who was paid. The site shows this name only during the list's display period.
  - name: 户主
    title: Head of household
    type: string
    example: 田某甲
    role: person
    constraints: {required: true, maxLength: 60}

  # How many units the payment is for, such as an area of land or a number of months.
  - name: 数量
    title: Quantity
    type: number
    step: "0.01"
    finer: true
    example: "5.20"
    role: quantity
    constraints: {minimum: "0"}

  # The unit of the quantity.
  # 亩 = Mu, 人 = People, 户 = Households, 月 = Month, 次 = Times, 台 = Machines, 头 = Head, 株 = Plant,
  # 袋 = Bag, 份 = Units, 个 = Items, 只 = Animals, 羽 = Birds, 箱 = Boxes, 张 = Sheets, 棒 = Logs,
  # 吨 = Tonnes, 公斤 = Kg, 斤 = Jin, 立方米 = Cubic metres, 米 = Metres, 度 = kWh, 千瓦 = kW, 艘 = Boats,
  # 座 = Building, 栋 = House, 口 = Pond, 套 = Set, 间 = Rooms, 天 = Days, 平方米 = Square metres,
  # 公顷 = Hectares
  - name: 单位
    title: Unit
    type: string
    example: 亩
    role: measure
    constraints:
      enum: [亩, 人, 户, 月, 次, 台, 头, 株, 袋, 份, 个, 只, 羽, 箱, 张, 棒, 吨, 公斤, 斤, 立方米, 米, 度,
             千瓦, 艘, 座, 栋, 口, 套, 间, 天, 平方米, 公顷]

  # The rate: the payment for one unit, in yuan (元).
  - name: 标准
    title: Standard
    type: number
    unit: 元
    step: "0.01"
    finer: true
    example: "110.00"
    role: standard
    constraints: {minimum: "0"}

  # The amount paid, in yuan.
  - name: 金额
    title: Amount
    type: number
    unit: 元
    step: "0.01"
    example: "572.00"
    role: amount
    constraints: {required: true, minimum: "0"}

  # Anything else that villagers should know.
  - name: 备注
    title: Remarks
    type: string
    constraints: {maxLength: 200}
primaryKey: [编号]

# How the record is published.
disclosure:
  # Other names for a village's folder of these records, besides the item's name and title.
  folders: [subsidies, subsidies_paid, 补贴]
  category: welfare
  # Who got subsidies, at what rate, and how much was paid in all?
  question: 谁领了补贴，按什么标准，一共发了多少？
  layout: list
  cadence: quarterly
  applies_to: [village, community]
  # The articles in law/ that require publication (logged)
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}

  # The records are lists of people. After the display period, only their totals are shown.
  private: true

  # Tables of totals may be kept in this item's public folder.
  also_holds: subsidy_totals

  # Where a name is masked, only the surname is shown.
  privacy: {户主: surname}

  # The subsidies, by file name suffix: 2026Q3--farmland.csv. To show the names on the lists of another
  # subsidy, add it to `subsidies` in site_config/county.yaml.
  schemes:
    farmland: 耕地地力保护补贴  # Subsidy for protecting farmland fertility
    elderly: 高龄津贴  # Old-age allowance
    paddy-rice: 稻谷补贴  # Rice subsidy
    grain-growers: 实际种粮农民一次性补贴  # One-off subsidy for grain growers
    farm-machines: 农机购置补贴  # Farm machinery subsidy
    crop-rotation: 耕地轮作补贴  # Crop rotation subsidy
    public-forest: 公益林补偿  # Public forest compensation
    grain-for-green: 退耕还林补助  # Grain for Green grant

  # These subsidies are paid once a year, so their files may be named like 2026--farmland.csv.
  yearly: [farmland, paddy-rice, grain-growers, farm-machines, crop-rotation, public-forest, grain-for-green]

  # Other subsidies are accepted too. A subsidy's title may reveal illness or poverty, so its list shows names
  # only if the title consists of the vocabulary's `harmless` and `general` words. Otherwise it shows only
  # totals. To use a list of your own, write {harmless: [...]} here.
  open_schemes: {}

  # The home page reminds villagers to check the list before its display period ends.
  reminders:
    - {until: display, say: "核对{title}名单"}

  # Sentences that are computed from a record, for its page and for search.
  answers:
    # How much was paid in all, and at what rate?
    total:
      question: "{title}一共发了多少，按什么标准？"
      counts: 笔
      say: "{title}名单共 {count}，合计 {金额:sum}。"
      also:
        - {say: "名单上的标准是每{单位} {标准:list}。"}
      heading: "{title}合计"
      figure: "金额:sum"

  # What is checked, besides the fields' types and constraints.
  laws:
    # [error] Quantity times rate, rounded to 0.01, 0.1 or 1 throughout the list, equals the amount. Rows
    # without a quantity or rate are skipped.
    product: {of: [数量, 标准], is: 金额}

    # [warning] If the unit is Households, no head of household appears twice in one group.
    repeated: {rules: [{columns: [组, 户主], where: {单位: [户]}}]}

# Words by which cunwu recognises the files and questions of ../assets.yaml. See ../README.md.
fields:
  编号:  # Reference
    aliases: [资产编号, 登记编号]
  主体:  # Entity
    aliases: [权属单位, 产权单位, 所属单位, 权属, 产权人, 所有权人]
  名称:  # Name
    aliases: [资产名称, 固定资产名称, 资产项目, 品名, 资产名称及规格]
  计量单位:  # Unit of measure
    aliases: [单位]
  坐落:  # Location
    aliases: [
      存放地点, 放置地点, 存放位置, 存放地, 使用地点, 地点, 位置, 坐落位置, 坐落地点, 座落, 座落位置, 所在地,
      所在位置]
  购建年:  # Year bought or built
    aliases: [
      购建年份, 购置年份, 购买年份, 购建日期, 购置日期, 购买日期, 购建时间, 购置时间, 购买时间, 建成时间,
      建成年份, 建造时间, 建造年份, 取得时间, 取得日期, 入账时间, 入账日期, 启用日期]
  原值:  # Original value
    aliases: [
      资产原值, 账面原值, 原始价值, 原价, 购置金额, 购置价格, 购买价格, 购买金额, 购建价值, 入账价值, 价值,
      资产价值, 资产金额, 金额, 总价]
  累计折旧:  # Accumulated depreciation
    aliases: [已提折旧, 累计折旧额, 折旧, 折旧额]
  净值:  # Net value
    aliases: [账面净值, 资产净值, 净额, 现值, 账面价值]
  使用状况:  # Use
    aliases: [
      使用情况, 状况, 状态, 使用状态, 使用现状, 现状, 资产状况, 资产状态, 利用情况, 经营方式, 使用方式]
disclosure:
  # Other titles that clerks give this record.
  called: [
    资产台账, 资产登记, 资产公示, 资产清单, 资产一览, 资产明细, 资产清册, 资产盘点, 资产情况, 资产清查,
    设备清单, 设备台账, 办公设备]
  answers:
    summary:
      asked: [村里有哪些资产, 集体的房子机器值多少钱, 固定资产有多少]
    asset:
      asked: ["{名称}谁在用"]

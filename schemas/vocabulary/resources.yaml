# Words by which cunwu recognises the files and questions of ../resources.yaml. See ../README.md.
fields:
  编号:  # Reference
    aliases: [资源编号, 登记编号]
  主体:  # Entity
    aliases: [权属单位, 产权单位, 所属单位, 权属, 产权人, 所有权人]
  名称:  # Name
    aliases: [资源名称, 资产名称, 资源项目, 地块名称, 地名, 小地名]
  种类:  # Kind
    aliases: [资源种类, 资源类别, 资源类型, 类别, 类型, 地类, 土地类型, 土地种类]
  坐落:  # Location
    aliases: [坐落位置, 坐落地点, 座落, 座落位置, 所在地, 所在位置, 位置, 地点]
  面积:  # Area
    aliases: [总面积, 资源面积, 数量]
  发包:  # Contracted out
    aliases: [发包面积, 已发包面积, 承包面积, 出租面积]
  自用:  # Own use
    aliases: [自用面积, 自营面积, 集体经营面积]
  闲置:  # Idle
    aliases: [闲置面积, 未发包面积, 未利用面积]
  经营方式:  # Way of use
    aliases: [
      使用状况, 使用情况, 利用情况, 利用现状, 经营状况, 经营情况, 使用现状, 现状, 使用方式, 开发利用情况]
disclosure:
  # Other titles that clerks give this record.
  called: [资源登记, 资源台账, 四荒地, 机动地]
  answers:
    summary:
      asked: [村里有多少集体土地, 集体的山和塘有多少亩, 集体有多少地]
    idle:
      asked: [有多少地闲着, 哪些地没有包出去, 闲置的地有多少亩]

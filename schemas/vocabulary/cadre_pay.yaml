# Words by which cunwu recognises the files and questions of ../cadre_pay.yaml. See ../README.md.
fields:
  岗位:  # Position
    aliases: [岗位名称, 职务名称, 职务]
  标准:  # Standard
    aliases: [补贴标准, 报酬标准, 日标准, 月标准]
  数量:  # Quantity
    aliases: [误工天数, 天数, 月数, 工数]
  发放金额:  # Amount paid
    aliases: [金额, 补贴金额, 应发金额, 金额(元), 实发金额]
disclosure:
  # Other titles that clerks give this record.
  called: [误工补贴, 误工补助, 干部报酬, 干部工资, 干部补贴, 组长补贴]
  answers:
    pay:
      asked: [干部报酬和误工补贴一共发了多少钱]
    salaries:
      asked: [村干部工资一共多少钱, 干部报酬一共发了多少钱, 干部待遇怎么样]
    yearly:
      asked: [干部一个月拿多少钱, 干部一个月工资多少, 干部一年拿多少钱, 干部一年工资多少]
    post:
      asked: [
        "{岗位}一个月拿多少钱", "{岗位}一年拿多少钱", "{岗位}一年多少钱", "{岗位}的工资多少钱",
        "{岗位}一个月工资多少钱", "{岗位}一年工资多少钱", "{岗位}一个月多少钱", "{岗位}一个月开多少工资"]
    yearly_post:
      asked: ["{岗位}一年拿多少钱", "{岗位}一年多少钱", "{岗位}的工资多少钱", "{岗位}一年工资多少钱"]
    post_in_rows:
      asked: [
        "{岗位}一个月拿多少钱", "{岗位}一年拿多少钱", "{岗位}一年多少钱", "{岗位}的工资多少钱",
        "{岗位}一个月工资多少钱"]
    labour:
      asked: [
        误工费多少钱一天, 误工一天多少钱, 误工补贴多少钱, 一个工多少钱, 给村里干活一天给多少钱,
        给村里做一天工给多少钱, 给村里做一天工多少钱, 做一天工给多少钱, 做一天工多少钱, 做一天小工给多少钱,
        给村里出一天工给多少钱, 小工一天多少钱, 零工工钱]

# Words by which cunwu recognises the files and questions of ../projects.yaml. See ../README.md.
fields:
  项目:  # Item
    aliases: [项目名称, 工程项目, 工程名称]
  预算:  # Budget
    aliases: [总投资, 投资, 投资额, 投资金额, 工程造价, 预算金额, 项目投资, 预算(元)]
  资金来源:  # Source of funds
    aliases: [经费来源, 投资来源]
  决议:  # Resolution
    aliases: [会议决议]
  施工单位:  # Contractor
    aliases: [承建单位, 施工方, 施工队, 承包单位, 中标单位]
  合同价:  # Contract price
    aliases: [合同金额, 合同价款, 中标价]
  结算价:  # Settlement price
    aliases: [结算金额, 决算金额, 审定金额]
  已付:  # Paid so far
    aliases: [已付款, 已付金额, 已支付, 已支付金额, 已拨付, 已拨付金额, 累计支付]
  开工日:  # Work started
    aliases: [开工日期, 开工时间]
  完工日:  # Work finished
    aliases: [完工日期, 竣工日期, 竣工时间, 完工时间]
  验收情况:  # Outcome of acceptance
    aliases: [验收结果, 验收结论, 验收意见]
  进度:  # Progress
    aliases: [工程进度, 建设进度, 项目进度, 完成情况, 建设情况, 进展情况]
disclosure:
  # Other titles that clerks give this record.
  called: [项目公示, 项目公开, 工程公示, 项目建设]
  answers:
    all:
      asked: [村里搞了哪些工程, 工程一共花了多少钱, 有哪些建设项目, 有哪些工程]
    project:
      asked: [
        "{项目}花了多少钱", "{项目}付了多少钱", "{项目}是谁修的", "{项目}是哪个做的", "{项目}什么时候完工",
        "{项目}做完没有"]

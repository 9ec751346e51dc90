# Words by which cunwu recognises the files and questions of ../finance_plan.yaml. See ../README.md.
fields:
  项目:  # Item
    aliases: [计划项目]
  年初计划:  # Plan at start of year
    aliases: [计划数, 预算数]
  已完成:  # Done so far
    aliases: [实际, 执行数]
disclosure:
  answers:
    summary:
      asked: [今年打算花多少钱, 年度预算是多少, 收支计划完成多少]

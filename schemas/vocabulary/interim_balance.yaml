# Words by which cunwu recognises the files and questions of ../interim_balance.yaml. See ../README.md.
parts:
  资产:  # Assets
    fields:
      项目:  # Item
        aliases: [指标名称]
  负债:  # Liabilities
    fields:
      项目:  # Item
        aliases: [指标名称]
  所有者权益:  # Equity
    fields:
      项目:  # Item
        aliases: [指标名称]
disclosure:
  answers:
    summary:
      asked: [季末家底有多少, 季度资产负债]

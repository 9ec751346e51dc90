# Words by which cunwu recognises the files and questions of ../relief_funds.yaml. See ../README.md.
fields:
  上期结存:  # Stock from last period
    aliases: [期初结存]
  接收:  # Taken in
    aliases: [本期接收]
  使用:  # Used
    aliases: [本期使用]
  结存:  # Stock left
    aliases: [期末结存]
disclosure:
  answers:
    summary:
      asked: [救灾款有多少, 救灾物资发到哪里了, 受灾补了什么, 救灾的钱还剩多少]

# Words by which cunwu recognises the files and questions of ../assist_government.yaml. See ../README.md.
fields:
  上期结余:  # Previous balance
    aliases: [上年结转]
  到账:  # Received
    aliases: [本期到账]
  支出:  # Expense
    aliases: [本期支出]
  结余:  # Balance
    aliases: [期末结余]
  本年累计到账:  # Received this year to date
    aliases: [累计到账]
disclosure:
  answers:
    summary:
      asked: [帮政府做了哪些事, 协助工作的经费到了多少]

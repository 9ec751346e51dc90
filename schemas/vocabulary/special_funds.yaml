# Words by which cunwu recognises the files and questions of ../special_funds.yaml. See ../README.md.
fields:
  资金名称:  # Name of funds
    aliases: [项目]
  上期结转:  # Brought forward
    aliases: [上年结转, 期初余额]
  收到:  # Amount received
    aliases: [本期收到, 本年收到]
  使用:  # Used
    aliases: [本期使用, 本年使用]
  结余:  # Balance
    aliases: [期末余额]
disclosure:
  answers:
    summary:
      asked: [专项资金有多少, 上级拨的专款用在哪里, 专项资金还剩多少]
    fund:
      asked: ["{资金名称}用在哪里", "{资金名称}还剩多少"]

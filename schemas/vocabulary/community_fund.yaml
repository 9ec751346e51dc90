# Words by which cunwu recognises the files and questions of ../community_fund.yaml. See ../README.md.
fields:
  摘要:  # Description
    aliases: [事由, 用途]
disclosure:
  # Words in a village's custom category that suggest a standard one.
  proposed:
    上年结转: [结转, 结余, 余额, 期初]
  answers:
    summary:
      asked: [社区基金还有多少钱, 社区基金收了多少捐款, 基金用在哪里]

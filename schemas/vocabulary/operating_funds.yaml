# Words by which cunwu recognises the files and questions of ../operating_funds.yaml. See ../README.md.
fields:
  上期结转:  # Brought forward
    aliases: [上年结转, 期初余额]
  计划拨付:  # Planned allocation
    aliases: [本期计划拨付]
  实际到账:  # Actually received
    aliases: [到账, 本期到账]
  使用:  # Used
    aliases: [本期使用]
  结余:  # Balance
    aliases: [期末余额]
disclosure:
  answers:
    summary:
      asked: [运转经费有多少, 上面给的办公经费到了没有, 运转经费还剩多少]

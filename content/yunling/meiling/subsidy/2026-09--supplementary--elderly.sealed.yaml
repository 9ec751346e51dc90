# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "1"
totals:
  金额: "50.00"
standard:
  月: "50.00"
root: 06954f7e4fa1c65956221ca40e8c73ffed53e8ab506ea273619b146dba3cd53e

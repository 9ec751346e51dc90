# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "10"
totals:
  金额: "1650.00"
root: d40f37de7cb094a7443aa40018f01ac95988adac3b9cc6f97a516b1fac7d3e9b

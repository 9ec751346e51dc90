# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "6"
totals:
  金额: "1050.00"
rates: {"月": ["50.00"]}
root: 66ea4b76837ebbeda83522b9dab487c889a7fdc4b18f5b4205249a45f26c1310

# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "7"
totals:
  金额: "400.00"
rates: {"月": ["50.00"]}
root: 4a1c2508098bbe11b04c4947153407f164aa7520b20396c04354dfa143f4a5cf

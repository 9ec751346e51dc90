# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "7"
totals:
  金额: "400.00"
rates: {"月": ["50.00"]}
root: 06c86b7e01662192da5dc3b4d1a75d251a618e0a8c526de95ecf182562c22e37

# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "8"
totals:
  金额: "450.00"
rates: {"月": ["50.00"]}
root: f7559b5d569e859b50fbc50faeb9e27ef9fe56f14b29312e10e014f2e8046f1e

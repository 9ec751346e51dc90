# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "2"
totals:
  金额: "902.00"
root: d6d28450474b450f673745df1cb6169d9eaab5faa6ecc85d481316986a70efd8

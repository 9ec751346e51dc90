# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "6"
totals:
  金额: "1050.00"
root: b08e9f72c5f73f5edddbd69ed3fbcd357862654555e2b765bde37a42eb9ae8c8

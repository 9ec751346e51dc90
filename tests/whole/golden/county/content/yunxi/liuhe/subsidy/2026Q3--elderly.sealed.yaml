# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "2"
totals:
  金额: "450.00"
root: 8271b16295bb2dcfb4c95565f389a6bfca3f1e92d655fc007ad2154121fa1819

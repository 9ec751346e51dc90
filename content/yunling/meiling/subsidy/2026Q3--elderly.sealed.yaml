# 名单的承诺，由 cunwu privacy seal 写出，请勿手改。名单在不公开的目录里，公示期满后删除。
rows: "8"
totals:
  金额: "1350.00"
root: f9a88d0619bca56054c919303cd2a92c6e800b334daba344220868ee166eb52a

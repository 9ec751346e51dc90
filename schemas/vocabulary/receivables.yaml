# Words by which cunwu recognises the files and questions of ../receivables.yaml. See ../README.md.
fields:
  对方:  # Other party
    aliases: [欠款人, 欠款单位, 单位名称, 欠款单位(个人), 单位或个人]
  事由:  # Cause
    aliases: [欠款事由, 欠款原因, 摘要]
  应收:  # Due
    aliases: [应收金额, 应收款, 欠款金额]
  已收:  # Received so far
    aliases: [已收金额, 已还金额, 已收回]
  尚欠:  # Outstanding
    aliases: [尚欠金额, 未收金额, 欠款余额, 余额, 欠收]
  约定日:  # Agreed date
    aliases: [约定还款日期, 到期日, 还款日期, 约定日期]
disclosure:
  answers:
    summary:
      asked: [应收款有多少, 哪些钱该收没收, 旧欠有多少]
    debtor:
      asked: ["{对方}欠多少钱", "{对方}欠村里多少钱"]

# Words by which cunwu recognises the files and questions of ../volunteer_bank.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [爱心银行存了多少小时, 志愿时长还剩多少]

# Words by which cunwu recognises the files and questions of ../interim_income.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [这个季度集体赚了多少, 季度收益]

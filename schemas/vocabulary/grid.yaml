# Words by which cunwu recognises the files and questions of ../grid.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [有几个网格, 巡逻了几次]

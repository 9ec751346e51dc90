# Words by which cunwu recognises the files and questions of ../micro.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [微项目办了哪些事, 微项目花了多少钱]

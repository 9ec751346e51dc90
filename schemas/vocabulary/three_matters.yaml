# Words by which cunwu recognises the files and questions of ../three_matters.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [我的事该找谁办, 大事小事私事怎么分]

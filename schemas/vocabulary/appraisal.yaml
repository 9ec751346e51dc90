# Words by which cunwu recognises the files and questions of ../appraisal.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [干部评议结果, 干部称不称职]

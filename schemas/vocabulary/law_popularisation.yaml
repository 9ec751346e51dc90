# Words by which cunwu recognises the files and questions of ../law_popularisation.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [普法讲了几场, 有没有法律讲座]

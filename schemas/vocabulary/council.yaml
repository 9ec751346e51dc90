# Words by which cunwu recognises the files and questions of ../council.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [议事会批了哪些项目, 议事会通过了多少钱]

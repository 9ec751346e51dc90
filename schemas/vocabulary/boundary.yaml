# Words by which cunwu recognises the files and questions of ../boundary.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [最近一次区划调整是什么时候]

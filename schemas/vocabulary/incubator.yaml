# Words by which cunwu recognises the files and questions of ../incubator.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [孵化中心和社工站做了什么]

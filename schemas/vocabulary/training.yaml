# Words by which cunwu recognises the files and questions of ../training.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [干部培训学了什么]

# Words by which cunwu recognises the files and questions of ../standards.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [规范化建设达标没有]

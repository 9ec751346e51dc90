# Words by which cunwu recognises the files and questions of ../consultation.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [商量过哪些事, 协商的事办了没有]

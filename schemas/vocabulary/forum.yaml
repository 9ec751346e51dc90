# Words by which cunwu recognises the files and questions of ../forum.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [院坝会开了几次, 提的意见解决了几条]

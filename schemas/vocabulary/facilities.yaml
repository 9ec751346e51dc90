# Words by which cunwu recognises the files and questions of ../facilities.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [老人有什么去处, 有没有养老服务站, 孩子放学去哪里]

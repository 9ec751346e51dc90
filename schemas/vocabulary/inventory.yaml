# Words by which cunwu recognises the files and questions of ../inventory.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [盘点结果怎么样, 账和实物对得上吗]

# Words by which cunwu recognises the files and questions of ../welfare_lottery.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [福彩公益金用在哪里, 福彩资助了多少钱]

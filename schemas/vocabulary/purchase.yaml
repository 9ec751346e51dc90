# Words by which cunwu recognises the files and questions of ../purchase.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [政府购买了哪些服务, 购买服务花了多少钱]

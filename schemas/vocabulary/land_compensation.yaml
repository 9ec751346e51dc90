# Words by which cunwu recognises the files and questions of ../land_compensation.yaml. See ../README.md.
fields:
  收到:  # Amount received
    aliases: [补偿金额]
  未分配:  # Not yet distributed
    aliases: [结余]
disclosure:
  answers:
    total:
      asked: [
        征地款一共多少钱, 征地款来了多少钱, 征地款怎么分的, 征地一共补了多少钱, 占地赔了多少钱,
        征地补偿一共多少, 卖地的钱去哪了, 征地款分了没有]
    kind:
      asked: ["{补偿种类}怎么分的"]
    rate:
      asked: ["{补偿种类}每亩多少"]
    household:
      asked: [
        征地每户分多少钱, 征地款每户分多少钱, 征地款每户多少钱, 征地每户赔多少钱, 征地每户补多少钱,
        征地补偿每户多少钱]

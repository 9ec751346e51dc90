# Words by which cunwu recognises the files and questions of ../meal_subsidy.yaml. See ../README.md.
fields:
  数量:  # Quantity
    aliases: [人次]
  金额:  # Amount
    aliases: [金额(元), 补贴金额]
disclosure:
  answers:
    summary:
      asked: [老人吃饭补多少钱, 助餐补贴发了多少, 老年食堂补贴]

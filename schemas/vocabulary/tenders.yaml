# Words by which cunwu recognises the files and questions of ../tenders.yaml. See ../README.md.
fields:
  控制价:  # Ceiling price
    aliases: [最高限价]
disclosure:
  answers:
    summary:
      asked: ["{项目}是谁中标的", 招标结果, 工程有几家报价]

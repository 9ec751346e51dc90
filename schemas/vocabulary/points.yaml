# Words by which cunwu recognises the files and questions of ../points.yaml. See ../README.md.
fields:
  户号:  # Household number
    aliases: [家庭编号]
disclosure:
  answers:
    summary:
      asked: [积分一共有多少, 积分换了多少]

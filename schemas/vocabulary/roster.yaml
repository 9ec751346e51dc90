# Words by which cunwu recognises the files and questions of ../roster.yaml. See ../README.md.
disclosure:
  # Other titles that clerks give this record.
  called: [干部名单]
  answers:
    all:
      asked: [村干部有哪些人, 村干部名单, 两委班子都有谁, 现在谁当干部, 村干部都有谁, 有几个干部, 干部有几人]
    post:
      asked: ["{职务}是谁", "{职务}叫什么名字", "{职务}干到什么时候"]
    shared_post:
      asked: ["{职务}是谁", "{职务}叫什么名字"]

# Words by which cunwu recognises the files and questions of ../collective_registration.yaml. See
# ../README.md.
fields:
  统一社会信用代码:  # Unified social credit code
    aliases: [信用代码]
disclosure:
  answers:
    summary:
      asked: [集体经济组织登记了没有, 集体有多少成员, 一共多少股]

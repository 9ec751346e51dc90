# Words by which cunwu recognises the files and questions of ../org_code.yaml. See ../README.md.
fields:
  统一社会信用代码:  # Unified social credit code
    aliases: [信用代码]
disclosure:
  answers:
    summary:
      asked: [村委会的信用代码是多少]

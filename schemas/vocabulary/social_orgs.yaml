# Words by which cunwu recognises the files and questions of ../social_orgs.yaml. See ../README.md.
fields:
  统一社会信用代码:  # Unified social credit code
    aliases: [信用代码]
disclosure:
  answers:
    summary:
      asked: [社会组织年检合格吗]

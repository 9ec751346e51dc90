# Words by which cunwu recognises the files and questions of ../agri_associations.yaml. See ../README.md.
fields:
  统一社会信用代码:  # Unified social credit code
    aliases: [信用代码]
disclosure:
  answers:
    summary:
      asked: [村里有哪些合作社, 有什么种养协会]

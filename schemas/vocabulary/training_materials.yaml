# Words by which cunwu recognises the files and questions of ../training_materials.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [选举有什么宣传资料]

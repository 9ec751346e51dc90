# Words by which cunwu recognises the files and questions of ../policy_library.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [哪些文件还有效]

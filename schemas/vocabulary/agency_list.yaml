# Words by which cunwu recognises the files and questions of ../agency_list.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [代办事项有哪些, 代办有没有经费]

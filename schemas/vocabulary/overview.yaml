# Words by which cunwu recognises the files and questions of ../overview.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [县里有多少个村]

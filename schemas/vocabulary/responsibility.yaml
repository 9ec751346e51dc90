# Words by which cunwu recognises the files and questions of ../responsibility.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [包村领导是谁]

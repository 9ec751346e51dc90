# Words by which cunwu recognises the files and questions of ../election_survey.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [换届摸底做完没有]

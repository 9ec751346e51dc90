# Words by which cunwu recognises the files and questions of ../election_bulletin.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [换届走到哪一步了]

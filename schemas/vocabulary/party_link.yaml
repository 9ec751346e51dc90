# Words by which cunwu recognises the files and questions of ../party_link.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [党务公开在哪里看]

# Words by which cunwu recognises the files and questions of ../election_openness.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [换届公开了哪些事, 选民名单哪天贴的]

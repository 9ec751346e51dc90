# Words by which cunwu recognises the files and questions of ../election_bodies.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [镇里哪些机构管换届]

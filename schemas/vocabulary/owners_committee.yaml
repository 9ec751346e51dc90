# Words by which cunwu recognises the files and questions of ../owners_committee.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [小区有没有业委会, 哪些小区成立了业委会]

# Words by which cunwu recognises the files and questions of ../election_pilot.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [哪些村是换届试点]

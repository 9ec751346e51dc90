# Words by which cunwu recognises the files and questions of ../election_meeting.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [选举大会在哪里开的, 选举怎么计票]

# Words by which cunwu recognises the files and questions of ../clues.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [问题线索办结了多少]

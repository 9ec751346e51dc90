# Words by which cunwu recognises the files and questions of ../needs.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [大家提的需求办了几件, 需求办成了没有]

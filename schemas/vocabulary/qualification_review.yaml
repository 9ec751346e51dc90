# Words by which cunwu recognises the files and questions of ../qualification_review.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [候选人联审通过多少人]

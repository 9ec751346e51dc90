# Words by which cunwu recognises the files and questions of ../group_council.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [组里议了什么事, 小组议事会开了几次]

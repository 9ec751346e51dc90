# Words by which cunwu recognises the files and questions of ../building_groups.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [院落谁在牵头, 有哪些自治小组]

# Words by which cunwu recognises the files and questions of ../village_plan.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [村里以后打算做什么, 发展规划, 这几年有什么计划]

# Words by which cunwu recognises the files and questions of ../courtyard_project.yaml. See ../README.md.
fields:
  专项资金:  # Special funds
    aliases: [公服资金]
disclosure:
  answers:
    summary:
      asked: ["{项目}是谁做的", 院落项目花了多少钱]

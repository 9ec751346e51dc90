# Words by which cunwu recognises the files and questions of ../team_structure.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [班子有几个人, 班子里有几个女的]

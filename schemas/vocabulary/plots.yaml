# Words by which cunwu recognises the files and questions of ../plots.yaml. See ../README.md.
parts:
  地块:  # Plot
    fields:
      户号:  # Household number
        aliases: [家庭编号]
      面积:  # Area
        aliases: [面积(平方米)]
disclosure:
  answers:
    summary:
      asked: [菜园地怎么分的, 每户分多少菜地]

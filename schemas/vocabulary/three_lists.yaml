# Words by which cunwu recognises the files and questions of ../three_lists.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [哪些事不该村里办, 村里帮政府办哪些事]

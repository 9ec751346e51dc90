# Words by which cunwu recognises the files and questions of ../directories.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [哪些事能找村里盖章, 村里该管哪些事]

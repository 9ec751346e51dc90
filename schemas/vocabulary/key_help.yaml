# Words by which cunwu recognises the files and questions of ../key_help.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [帮扶了多少困难户, 困难帮扶办了几件]

# Words by which cunwu recognises the files and questions of ../smart_platform.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [智慧平台花了多少钱]

# Words by which cunwu recognises the files and questions of ../supervision_network.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [有哪些监督员, 监督员提了多少意见]

# Words by which cunwu recognises the files and questions of ../supervision_committee.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [监委会有几个人, 谁在监督村里的账]

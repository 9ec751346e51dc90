# Words by which cunwu recognises the files and questions of ../mediation.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [调解了多少纠纷, 矛盾调成了几件]

# Words by which cunwu recognises the files and questions of ../community_building.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [社区营造花了多少钱, 社区营造办了什么]

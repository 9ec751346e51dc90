# Words by which cunwu recognises the files and questions of ../plates.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [村里挂了几块牌子, 牌子摘了没有]

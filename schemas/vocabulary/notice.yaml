# Words by which cunwu recognises the files and questions of ../notice.yaml. See ../README.md.
disclosure:
  answers:
    notice:
      asked: [最近有什么通知, 村里有什么事, 最新公告, "{标题}什么时候截止"]

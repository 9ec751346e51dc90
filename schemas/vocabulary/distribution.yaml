# Words by which cunwu recognises the files and questions of ../distribution.yaml. See ../README.md.
parts:
  各组分配:  # Distribution by group
    fields:
      组:  # Group
        aliases: [组别, 村民小组, 社]
disclosure:
  answers:
    dividend:
      asked: [
        今年分红多少钱, 分红一股多少钱, 一股分多少钱, 一股能分多少钱, 分红什么时候发, 什么时候分红,
        分红什么时候到账, 分红什么时候发到手, 分红什么时候到手, 我家能分多少红, 今年分红我家能分多少钱]
    payout:
      asked: [分红去哪领, 分红在哪里领, 分红怎么领, 分红发现金吗]
    earnings:
      asked: [集体经济赚了多少钱, 净收益多少, 集体净收益多少, 公积金提了多少]

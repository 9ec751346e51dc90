# The grammar with which a sentence denies, limits or supposes something. Unlike the things that a note can
# say, these words are few.
en:
  words: [not, "no", none, nobody, no one, nothing, never, neither, nor, cannot, can't, won't, don't, doesn't,
    didn't, isn't, aren't, wasn't, weren't, hasn't, haven't, shouldn't, yet, only, merely, instead, rather than,
    would, might, pending, expect, expects, hope, hopes, intend, intends, suppose, assume,
    assuming, pretend, imaginary]
  except: [no., only child, only children, only-child, no-till, no till]
zh:
  words: [不, 没, 未, 无, 非, 勿, 并非, 仅, 只是, 只有, 只作, 只供, 只算, 暂, 尚, 假如, 假设, 打算, 准备, 估, 拟]
  except: [不动产, 不断, 不同, 不锈钢, 不足, 未成年, 未来, 未分配, 无线, 无人机, 无害化, 无公害, 无偿, 无记名, 无误, 非遗,
    非物质, 非农, 非税, 非经营, 非生产, 非现金, 评估, 暂收, 暂付, 暂存, 高尚, 风尚, 崇尚, 准备金, 没收]

# What follows these words in a clause is only mentioned, and is not what the table is.
en:
  words: [including, includes, include, incl, excluding, excludes, exclude, excl, except, without, with, not, "no",
    under, within, outside, over, above budget, below budget, per, against, versus, vs, compared, from, to, by,
    at, after, before, since, as planned, as budgeted, as expected, see, follows, follow, following, based on, in line,
    in the, replaces, replacing, via, using, net of, less, than, match, matches, exceed, exceeds,
    cover, covers, approved in, published, available]
  except: [year to date, month to date, to be]
zh:
  words: [含, 包括, 剔除, 扣除, 除外, 不是, 并非, 按, 依据, 根据, 对比, 对照, 相比, 超出, 符合, 纳入, 列入, 详见, 另见,
    付给, 支付, 已付, 拨付, 拨给, 收到, 来自, 已经, 经过, 均在, 未超, 其中, 经, 抄送, 向, 与, 参照, 不在, 对方, 由]
  except: [不符合, 经济, 经营, 经费, 未经]

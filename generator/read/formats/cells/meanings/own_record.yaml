# Words by which a note points at its own record, or at every figure in it.
en:
  words: [this, these, above, below, figure, figures, amounts, every amount, each amount, numbers, every number,
    sums, all entries, all rows, everything, the money, the count, the ballot, the result, the results,
    the list, the table, the sheet, the text, the vote, the election]
  except: [this month, this year, this quarter, this week, this period, aged above, and above, or above]
zh:
  words: [本表, 此表, 该表, 本账, 此账, 本名单, 此名单, 本稿, 此稿, 以上, 上述, 上列, 上面, 上表, 以下, 下列, 下面, 表中, 表内,
    表里, 所列, 这是, 这些, 这张, 这份, 这本, 这次, 这里, 此为, 此系, 本次, 此次, 各数, 各笔, 各项, 数字, 数据, 金额, 结果, 名单, 全部, 一律, 均为, 都是]
  except: [岁以上, 元以上, 亩以上, 及以上, 半数以上, 二以上, 岁以下, 元以下, 亩以下, 及以下]

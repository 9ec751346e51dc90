# A row that adds up other rows. The words count anywhere in a label, as in "Total of grants paid".
en:
  words: [total, totals, sub total, sub totals, grand total, altogether, in all, sum of]
  except: [total energies, total station, total loss, in all the]
zh:
  words: [小计, 合计, 总计, 共计, 累计, 总额, 总数, 总共, 总和, 总收, 总支, 总金额, 汇总, 一共, 发生额]

# The names of the yuan.
en:
  words: [yuan, renminbi, rmb, cny, ¥, chinese yuan]
  except: [not yuan, not in yuan, not rmb, not in rmb, than yuan, than rmb, instead of yuan, from yuan, from rmb]
zh:
  words: [人民币, 人民币元, 元]
  except: [非人民币, 不是人民币, 由人民币]

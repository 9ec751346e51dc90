# The time before a ledger's period, or money that was taken over from that time.
en:
  words: [
    last month, last quarter, last year, last period, previous, prior, earlier, former, outgoing, existing,
    handed over, hand over, taken over, inherited, in the bank, in bank, at bank, in the account, in the safe]
zh:
  words: [
    上月, 上期, 上季, 上年, 上个月, 上个季, 上一月, 上一期, 上一季, 上一年, 去年, 初, 前, 原有, 转来, 上任, 上届,
    移交, 接交, 银行里, 账户里, 存折里]
  except: [当前, 目前]

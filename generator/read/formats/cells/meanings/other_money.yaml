# Beside a word such as "cancelled" or "unpaid": the text is about other money than the row's own.
en:
  words: [
    last month, last month's, last quarter, last quarter's, last year, last year's, last time, previous,
    previously, earlier, formerly, original, arrears, back pay, settled, settles, settlement, settling, clears,
    includes, including, incl, excludes, excluding, remainder, remaining, the rest, balance, other half, second half, in part, partly, retention,
    penalty, recovered, recovery,
    payout, replaced, replaces, replacing, replacement, instead of, reissue of, reversal, reverses, reversing,
    fee for, fees for, charge for, charges for, cheque fee, check fee, cheque charge, payment fee, bank fee, bank charge,
  ]
zh:
  words: [
    上月, 上个月, 上季, 上期, 上年, 上次, 上批, 去年, 往年, 以前, 此前, 原, 含, 余款, 尾款, 其余, 剩余, 部分, 一半, 质保金,
    下月起, 下季起, 下季度起, 手续费, 工本费, 补付, 补交, 补收, 冲销, 冲回, 补缴, 收回,
  ]
  except: [原因, 原料, 原材料]

# Money that is held, and not received or paid. The words count anywhere in a label.
en:
  words: [
    balance, balances, bal, forward, forwarded, fwd, b/f, c/f, b/d, c/d, bfwd, cfwd, carry over, carried over,
    left over, carry from, carried from, left from, brought over, rolled over, start of, starting, beginning,
    on hand, in hand, surplus]
zh:
  words: [余额, 结余, 结存, 结转, 剩, 余款, 滚存, 实存]

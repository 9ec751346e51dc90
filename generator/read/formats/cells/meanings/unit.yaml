# The scale of a table's amounts. Each value is the number of yuan that an amount of 1 stands for.
en:
  words: {
    fen: 0.01, cents: 0.01, jiao: 0.1,
    hundred: 100, hundreds: 100, "100": 100, 100s: 100,
    thousand: 1000, thousands: 1000, one thousand: 1000, k: 1000, 1k: 1000, "1000": 1000, "1,000": 1000,
    1 000: 1000, "000": 1000, "'000": 1000, 000s: 1000, "'000s": 1000, 000's: 1000, 1000s: 1000, "1,000s": 1000,
    ten thousand: 10000, ten thousands: 10000, tens of thousands: 10000, 10 thousand: 10000,
    10 thousands: 10000, wan: 10000, wan yuan: 10000, 10 k: 10000, "10,000": 10000, 10 000: 10000,
    10000s: 10000, "10,000s": 10000, "'0000": 10000, "0'000": 10000, 10^4: 10000, myriads: 10000,
    hundred thousand: 100000, hundreds of thousands: 100000, "100,000": 100000, 100 000: 100000, 100k: 100000,
    million: 1000000, millions: 1000000, one million: 1000000, mn: 1000000, rmb m: 1000000, ¥m: 1000000,
    "1,000,000": 1000000, "1000000": 1000000, ten million: 10000000, tens of millions: 10000000,
    hundred million: 100000000, hundred millions: 100000000, hundreds of millions: 100000000,
    100 million: 100000000, 100 millions: 100000000, billion: 1000000000, billions: 1000000000}
  except: [wan'an, per cent]
zh:
  words: {
    分: 0.01, 角: 0.1, 百: 100, 千: 1000, 仟: 1000, 万: 10000, 一万: 10000, 十万: 100000, 百万: 1000000,
    千万: 10000000, 亿: 100000000}
  except: [元角分, 万元以上, 万元以下, 千元以上, 千元以下, 部分, 百分, 分配, 分红, 分别, 分类]

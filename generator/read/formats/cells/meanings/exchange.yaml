# Words by which a text that names another currency says that the money was changed.
en:
  words: [exchange of, exchanged, exchanging, exchange rate, exchange gain, exchange loss, exchange fee,
    converted, converted to yuan, converted into yuan, conversion, changed from, equivalent of, originally, sale of, sold, bought,
    purchase of]
  except: [amounts converted, figures converted, are converted to, are converted into]
zh:
  words: [兑换, 结汇, 购汇, 换汇, 汇兑, 汇率, 已折算, 已换算, 折合人民币, 换成人民币, 原币]

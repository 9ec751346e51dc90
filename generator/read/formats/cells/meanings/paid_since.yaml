# After words such as "returned" or "deceased": the money was paid after all.
en:
  words: [
    paid, received, collected, repaid, resent, re sent, reissued, re issued, now settled, now cleared,
    signed for by, transferred to, goes to,
  ]
  except: [
    not paid, never paid, yet paid, be paid, not been paid, wasn't paid, nothing paid, last paid, paid next,
    paid until, paid up to, paid back, be resent, be reissued, not reissued,
    not received, never received, yet received, be received, not collected, yet collected, be collected,
    invoice received, bill received, goods received,
  ]
zh:
  words: [
    已补发, 已重发, 已补打, 已重打, 已重新, 已领, 已到账, 已到帐, 已发, 已付, 已支付, 已收, 代领, 本次补发, 改发,
    已经补发, 已经重发, 已经领, 已经到账, 已经发, 已经付, 家属领取, 配偶领取,
  ]
  except: [已收回]

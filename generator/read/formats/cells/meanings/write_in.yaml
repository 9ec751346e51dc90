# Votes for people who were not on the ballot. A person's name may follow these words.
en:
  words: [write in, write ins, written in, other, others]
zh:
  words: [另选, 另选人, 另选他人, 另提, 其他, 其它, 其他人, 非候选人]

# Directly before a period, these words say that it is the table's own, as in "Accounts for May".
en:
  words: [for]
  fillers: [the, month of]
zh:
  words: [所属期]

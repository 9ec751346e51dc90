# Ballots that were cast, but do not count for any candidate.
en:
  words: [rejected, spoilt, spoiled, invalid, void, informal]
zh:
  words: [废票, 无效]

# Units that may follow a number in a tally without changing it, as in "686 votes".
en:
  words: [vote, votes, ballot, ballots, ballot papers, papers, voter, voters, people, persons]
zh:
  words: [票, 张, 人]

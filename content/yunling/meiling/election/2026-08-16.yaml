title: Village committee election
type: general
date: 2026-08-16
seats: 3
registered_voters: 1058
turnout: 871
issued: 871
returned: 869
valid: 862
invalid: 7
candidates:
  - {name: Gao Jia, post: Chair, sex: male, votes: 529, result: elected}
  - {name: Luo Yi, post: Chair, sex: male, votes: 326, result: not elected}
  - {name: Song Bing, post: Member, sex: female, votes: 604, result: elected}
  - {name: Xie Ding, post: Member, sex: male, votes: 548, result: elected}
  - {name: Peng Wu, post: Member, sex: female, votes: 417, result: not elected}

title: Village committee election
date: 2026-08-16
registered_voters: 612
turnout: 540
candidates:
  - {name: Zhou Jia, post: Chair, sex: female, votes: 342, result: elected}
  - {name: Wu Yi, post: Chair, sex: male, votes: 187, result: not elected}
  - {name: Zheng Bing, post: Member, sex: male, votes: 415, result: elected}
  - {name: Feng Ding, post: Member, sex: female, votes: 378, result: elected}
  - {name: Chen Wu, post: Member, sex: male, votes: 224, result: not elected}

# A number of voters, ballots or votes in a tally. A person's name has none of these words.
en:
  words: [
    vote, votes, undervote, undervotes, overvote, overvotes, voted, ballot, ballots, papers, voter, voters,
    elector, electors, electorate, electoral, turnout, total, totals, blanks, abstention, abstentions,
    abstained, on the roll, on roll, on the register, registered, eligible, enrolled, attendance, attendees,
    absentees, headcount, proxies, quorum, official mark]
  # Small words, which show that a label is a phrase. A word that is also a name, such as "An", is left out.
  fillers: [
    the, of, in, on, at, by, for, from, with, without, and, or, not, "no", all, both, any, out, up, who, were,
    was, number]
zh:
  words: [
    票, 得票, 选票, 投票, 数, 人数, 张数, 选民, 选举权, 名册, 在册, 人口, 弃权, 空白, 作废, 零星, 参选人员]
  fillers: [的, 有, 无, 未, 没, 已, 应, 实, 在, 到, 共, 总, 各, 每, 人, 者]

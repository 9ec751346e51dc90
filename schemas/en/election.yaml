# Registration, voting, counting and results of an election, with the first ballot and any further election listed separately.
# A plain Table Schema, generated from the shipped ../election.yaml. cunwu does not read it.
name: election
title: Elections
fieldsMatch: superset
fields:
- name: round
  title: Round
  type: string
  constraints:
    enum: [First ballot, first ballot, Further election, further election, Repeat ballot, repeat ballot,
      '1', First, first, First round, first round, Round 1, round 1, '2', Second, second, Second round,
      second round, Round 2, round 2, Runoff, runoff, '3', Third, third, Third round, third round, Round
        3, round 3]
- {name: post, title: Post, type: string}
- name: name
  title: Name
  type: string
  constraints: {required: true, maxLength: 60}
- name: sex
  title: Sex
  type: string
  constraints:
    enum: [Male, male, Female, female, M, m, F, f]
- name: nomination
  title: Nomination
  type: string
  constraints:
    enum: [Formal candidate, formal candidate, Write-in, write-in, Write-ins, write-ins, Other, other,
      Others, others]
- name: close_relative
  title: Close relative
  type: string
  constraints:
    enum: [None, none, Close relative of another member, close relative of another member]
- name: votes
  title: Votes
  type: integer
  constraints: {required: true, minimum: 0}
- name: against
  title: Against
  type: integer
  constraints: {minimum: 0}
- name: abstained
  title: Abstained
  type: integer
  constraints: {minimum: 0}
- name: result
  title: Result
  type: string
  constraints:
    enum: [Elected, elected, Not elected, not elected, Goes to a further election, goes to a further election,
      Re-elected, re-elected, Won, won, Win, win, Winner, winner, 'Yes', 'yes', Y, y, 'True', 'true',
      '*', Unelected, unelected, Lost, lost, Defeated, defeated, 'No', 'no', N, n, 'False', 'false', Runoff,
      runoff]
- name: remarks
  title: Remarks
  type: string
  constraints: {maxLength: 200}
- name: registered_voters
  title: Registered voters
  type: integer
  constraints: {minimum: 0}
- name: turnout
  title: Voted
  type: integer
  constraints: {minimum: 0}
- name: voted
  title: Voted
  type: integer
  constraints: {minimum: 0}
- name: voted_by_proxy
  title: Voted by proxy
  type: integer
  constraints: {minimum: 0}
- name: voted_in_person
  title: Voted in person
  type: integer
  constraints: {minimum: 0}
- name: central_venue
  title: Central venue
  type: integer
  constraints: {minimum: 0}
- name: polling_station
  title: Polling station
  type: integer
  constraints: {minimum: 0}
- name: mobile_ballot_box
  title: Mobile ballot box
  type: integer
  constraints: {minimum: 0}
- name: proxy_holders
  title: Proxy holders
  type: integer
  constraints: {minimum: 0}
- name: most_proxies_held_by_one_person
  title: Most proxies held by one person
  type: integer
  constraints: {minimum: 0}
- name: turnout_rate
  title: Turnout rate
  type: number
  constraints: {minimum: '0', maximum: '100'}
- name: ballots_issued
  title: Ballots issued
  type: integer
  constraints: {minimum: 0}
- name: ballots_returned
  title: Ballots returned
  type: integer
  constraints: {minimum: 0}
- name: valid_ballots
  title: Valid ballots
  type: integer
  constraints: {minimum: 0}
- name: spoilt_ballots
  title: Spoilt ballots
  type: integer
  constraints: {minimum: 0}
- name: blank_ballots
  title: Blank ballots
  type: integer
  constraints: {minimum: 0}

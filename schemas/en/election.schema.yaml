# Registration, voting, counting and results of an election, with the first ballot and any further election listed separately.
# A JSON Schema for YAML files, generated from the shipped ../election.yaml. cunwu does not read it.
$schema: http://json-schema.org/draft-07/schema#
title: Elections
type: object
anyOf:
- required: [candidates]
- required: [winners]
properties:
  round:
    title: Round
    enum: [First ballot, first ballot, Further election, further election, Repeat ballot, repeat ballot,
      1, First, first, First round, first round, Round 1, round 1, 2, Second, second, Second round, second
        round, Round 2, round 2, Runoff, runoff, 3, Third, third, Third round, third round, Round 3, round
        3]
  voting_date: {title: Voting date, type: string, format: date}
  registered_voters: {title: Registered voters, type: integer, minimum: 0}
  voted: {title: Voted, type: integer, minimum: 0}
  turnout: {$ref: '#/properties/voted'}
  voted_by_proxy: {title: Voted by proxy, type: integer, minimum: 0}
  voted_in_person: {title: Voted in person, type: integer, minimum: 0}
  central_venue: {title: Central venue, type: integer, minimum: 0}
  polling_station: {title: Polling station, type: integer, minimum: 0}
  mobile_ballot_box: {title: Mobile ballot box, type: integer, minimum: 0}
  proxy_holders: {title: Proxy holders, type: integer, minimum: 0}
  most_proxies_held_by_one_person: {title: Most proxies held by one person, type: integer, minimum: 0}
  candidate_held_a_proxy:
    title: Candidate held a proxy
    enum: ['Yes', 'yes', 'No', 'no', Is, is]
  turnout_rate: {title: Turnout rate, type: number, minimum: 0, maximum: 100}
  ballots_issued: {title: Ballots issued, type: integer, minimum: 0}
  issued: {$ref: '#/properties/ballots_issued'}
  ballots_returned: {title: Ballots returned, type: integer, minimum: 0}
  returned: {$ref: '#/properties/ballots_returned'}
  valid_ballots: {title: Valid ballots, type: integer, minimum: 0}
  valid: {$ref: '#/properties/valid_ballots'}
  spoilt_ballots: {title: Spoilt ballots, type: integer, minimum: 0}
  invalid: {$ref: '#/properties/spoilt_ballots'}
  blank_ballots: {title: Blank ballots, type: integer, minimum: 0}
  name: {title: Name, maxLength: 150}
  title: {$ref: '#/properties/name'}
  type:
    title: Type
    enum: [General election, general election, By-election, by-election, Recall, recall, General, general,
      Regular, regular, Special election, special election]
  election_method:
    title: Election method
    enum: [All voters, all voters, Household representatives, household representatives, Residents' representatives,
      residents' representatives, Villagers' representatives' meeting, villagers' representatives' meeting,
      Households, households, Representatives, representatives]
  nomination_method:
    title: Nomination method
    enum: [Nominated by villagers, nominated by villagers, Nominated by residents, nominated by residents,
      No candidates nominated, no candidates nominated]
  total_seats: {title: Total seats, type: integer, minimum: 1}
  date_election_committee_was_formed: {title: Date election committee was formed, type: string, format: date}
  date_voter_list_was_published: {title: Date voter list was published, type: string, format: date}
  joint_review_date: {title: Joint review date, type: string, format: date}
  date_candidates_were_published: {title: Date candidates were published, type: string, format: date}
  election_date: {title: Election date, type: string, format: date}
  date: {$ref: '#/properties/election_date'}
  date_results_were_published: {title: Date results were published, type: string, format: date}
  handover_date: {title: Handover date, type: string, format: date}
  term: {title: Term}
  term_from: {title: Term from, type: string, format: date}
  term_to: {title: Term to, type: string, format: date}
  previous_term_to: {title: Previous term to, type: string, format: date}
  extension_approved_by: {title: Extension approved by, maxLength: 60}
  cause: {title: Cause, maxLength: 200}
  outgoing_member: {title: Outgoing member, maxLength: 60}
  presided_by: {title: Presided by}
  note: {title: Note, type: string, maxLength: 2000}
  term_number: {title: Term number, maxLength: 200}
  subject_of_the_election: {title: Subject of the election, maxLength: 200}
  voting_method: {title: Voting method, maxLength: 200}
  place: {title: Place, maxLength: 200}
  scrutineers: {title: Scrutineers, maxLength: 200}
  tellers: {title: Tellers, maxLength: 200}
  vote_callers: {title: Vote callers, maxLength: 200}
  persons_elected: {title: Persons elected, maxLength: 200}
  posting_period: {title: Posting period, maxLength: 200}
  announced_by: {title: Announced by, maxLength: 200}
  candidates:
    type: array
    minItems: 1
    items:
      type: object
      required: [name, votes]
      properties:
        round:
          title: Round
          enum: [First ballot, first ballot, Further election, further election, Repeat ballot, repeat
              ballot, 1, First, first, First round, first round, Round 1, round 1, 2, Second, second,
            Second round, second round, Round 2, round 2, Runoff, runoff, 3, Third, third, Third round,
            third round, Round 3, round 3]
        post: {title: Post}
        name: {title: Name, type: string, maxLength: 60}
        sex:
          title: Sex
          enum: [Male, male, Female, female, M, m, F, f]
        nomination:
          title: Nomination
          enum: [Formal candidate, formal candidate, Write-in, write-in, Write-ins, write-ins, Other,
            other, Others, others]
        close_relative:
          title: Close relative
          enum: [None, none, Close relative of another member, close relative of another member]
        votes: {title: Votes, type: integer, minimum: 0}
        against: {title: Against, type: integer, minimum: 0}
        abstained: {title: Abstained, type: integer, minimum: 0}
        result:
          title: Result
          enum: [Elected, elected, Not elected, not elected, Goes to a further election, goes to a further
              election, Re-elected, re-elected, Won, won, Win, win, Winner, winner, 'Yes', 'yes', Y, y,
            'True', 'true', '*', Unelected, unelected, Lost, lost, Defeated, defeated, 'No', 'no', N,
            n, 'False', 'false', Runoff, runoff]
        remarks: {title: Remarks, maxLength: 200}

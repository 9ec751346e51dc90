# The text in force, past revisions, and the five steps from gathering views to publication.
# A JSON Schema for YAML files, generated from the shipped ../village_rules.yaml. cunwu does not read it.
$schema: http://json-schema.org/draft-07/schema#
title: Village rules
type: object
anyOf:
- required: [articles]
- required: [amends]
properties:
  meeting:
    title: Meeting
    enum: [Villagers' assembly, villagers' assembly, Villagers' representatives' meeting, villagers' representatives'
        meeting, Villagers' group meeting, villagers' group meeting, Residents' assembly, residents' assembly,
      Residents' representatives' meeting, residents' representatives' meeting, Members' assembly, members'
        assembly, Members' representatives' assembly, members' representatives' assembly, Board, board,
      Party members' meeting, party members' meeting, Community council, community council, Village assembly,
      village assembly, Villagers assembly, villagers assembly, Village meeting, village meeting, Representative
        assembly, representative assembly]
  date: {title: Date, type: string, format: date}
  who_takes_part:
    title: Who takes part
    enum: [Adult villagers, adult villagers, Adult residents, adult residents, Household representatives,
      household representatives]
  expected_to_attend: {title: Expected to attend, type: integer, minimum: 1}
  present: {title: Present, type: integer, minimum: 0}
  in_favour: {title: In favour, type: integer, minimum: 0}
  against: {title: Against, type: integer, minimum: 0}
  abstained: {title: Abstained, type: integer, minimum: 0}
  name: {title: Name, maxLength: 150}
  title: {$ref: '#/properties/name'}
  date_adopted: {title: Date adopted, type: string, format: date}
  adopted: {$ref: '#/properties/date_adopted'}
  effective_date: {title: Effective date, type: string, format: date}
  effective: {$ref: '#/properties/effective_date'}
  filing_number: {title: Filing number}
  issued_by: {title: Issued by}
  preamble: {title: Preamble, type: string, maxLength: 2000}
  what_was_revised: {title: What was revised, maxLength: 400}
  adopted_by: {title: Adopted by, maxLength: 200}
  how_the_vote_went: {title: How the vote went, maxLength: 200}
  filed_with: {title: Filed with, maxLength: 200}
  date_of_filing: {title: Date of filing, maxLength: 200}
  version: {title: Version, maxLength: 200}
  applies_to: {title: Applies to, maxLength: 200}
  supplementary_provisions: {title: Supplementary provisions, maxLength: 2000}
  remarks: {title: Remarks, maxLength: 2000}
  articles:
    type: array
    minItems: 1
    items:
      type: [string, object]
      required: [text]
      properties:
        number: {title: Article, type: integer, minimum: 1}
        article: {title: Article, type: integer, minimum: 1}
        title: {title: Title, maxLength: 100}
        text: {title: Content, type: string, maxLength: 5000}
        chapter: {title: Chapter, maxLength: 300}
        number_as_printed: {title: Number as printed, maxLength: 20}
        former_article: {title: Former article, maxLength: 60}
      minLength: 1

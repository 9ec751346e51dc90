# Subsidies paid by household or by person: quantity, rate and amount.
# A plain Table Schema, generated from the shipped ../subsidy.yaml. cunwu does not read it.
name: subsidy
title: Subsidies paid
fieldsMatch: superset
fields:
- name: reference
  title: Reference
  type: string
  constraints: {unique: true, pattern: '[0-9]{3,6}'}
- {name: group, title: Group, type: string}
- name: name
  title: Head of household
  type: string
  constraints: {required: true, maxLength: 60}
- name: quantity
  title: Quantity
  type: number
  constraints: {minimum: '0'}
- name: area_mu
  title: Quantity
  type: number
  constraints: {minimum: '0'}
- name: unit
  title: Unit
  type: string
  constraints:
    enum: [Mu, mu, People, people, Households, households, Month, month, Times, times, Machines, machines,
      Head, head, Plant, plant, Bag, bag, Units, units, Items, items, Animals, animals, Birds, birds,
      Boxes, boxes, Sheets, sheets, Logs, logs, Tonnes, tonnes, Kg, kg, Jin, jin, Cubic metres, cubic
        metres, Metres, metres, Kwh, KWh, kwh, Kw, KW, kw, Boats, boats, Building, building, House, house,
      Pond, pond, Set, set, Rooms, rooms, Days, days, Square metres, square metres, Hectares, hectares,
      Ballots, ballots, M, m, Ha, ha, Person, person, Persons, persons, Household, household, Months,
      months, Machine, machine]
- name: rate
  title: Standard
  type: number
  constraints: {minimum: '0'}
- name: standard
  title: Standard
  type: number
  constraints: {minimum: '0'}
- name: amount
  title: Amount
  type: number
  constraints: {required: true, minimum: '0'}
- name: remarks
  title: Remarks
  type: string
  constraints: {maxLength: 200}

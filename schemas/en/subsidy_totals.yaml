# The number of households and people receiving each subsidy, and the total amount, without names.
# A plain Table Schema, generated from the shipped ../subsidy_totals.yaml. cunwu does not read it.
name: subsidy_totals
title: Subsidy totals
fieldsMatch: superset
fields:
- name: number
  title: Number
  type: string
  constraints: {unique: true, pattern: '[0-9]{3,6}'}
- name: subsidy
  title: Subsidy
  type: string
  constraints: {required: true, maxLength: 60}
- {name: group, title: Group, type: string}
- name: households
  title: Number of households
  type: integer
  constraints: {minimum: 0}
- name: number_of_households
  title: Number of households
  type: integer
  constraints: {minimum: 0}
- name: people
  title: Number of people
  type: integer
  constraints: {minimum: 0}
- name: number_of_people
  title: Number of people
  type: integer
  constraints: {minimum: 0}
- name: recipients
  title: Recipients
  type: integer
  constraints: {minimum: 0}
- name: area
  title: Area
  type: number
  constraints: {minimum: '0'}
- name: quantity
  title: Quantity
  type: string
  constraints: {maxLength: 60}
- name: unit
  title: Unit
  type: string
  constraints: {maxLength: 60}
- name: head_of_livestock
  title: Head of livestock
  type: integer
  constraints: {minimum: 0}
- name: rate
  title: Standard
  type: string
  constraints: {maxLength: 60}
- name: standard
  title: Standard
  type: string
  constraints: {maxLength: 60}
- name: amount_due
  title: Amount due
  type: number
  constraints: {minimum: '0'}
- name: amount
  title: Amount
  type: number
  constraints: {required: true, minimum: '0'}
- name: when_it_is_paid
  title: When it is paid
  type: string
  constraints: {maxLength: 40}
- name: how_paid
  title: How paid
  type: string
  constraints: {maxLength: 40}
- name: source_of_funds
  title: Source of funds
  type: string
  constraints: {maxLength: 40}
- name: department_in_charge
  title: Department in charge
  type: string
  constraints: {maxLength: 40}
- name: for_the_period
  title: For the period
  type: string
  constraints: {maxLength: 60}
- name: months
  title: Months
  type: integer
  constraints: {minimum: 0}
- name: who_is_covered
  title: Who is covered
  type: string
  constraints: {maxLength: 60}
- name: batch
  title: Batch
  type: string
  constraints: {maxLength: 60}
- name: payment_status
  title: Payment status
  type: string
  constraints: {maxLength: 60}
- name: policy_basis
  title: Policy basis
  type: string
  constraints: {maxLength: 60}
- name: posted_on
  title: Posted on
  type: string
  constraints: {maxLength: 60}
- name: remarks
  title: Remarks
  type: string
  constraints: {maxLength: 200}

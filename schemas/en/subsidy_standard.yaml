# Subsidies paid in the county: who they are for, the rate and the governing document.
# A plain Table Schema, generated from the shipped ../subsidy_standard.yaml. cunwu does not read it.
name: subsidy_standard
title: Subsidy rates
fieldsMatch: superset
fields:
- name: reference
  title: Reference
  type: string
  constraints: {required: true, unique: true}
- name: item
  title: Item
  type: string
  constraints: {required: true}
- name: applies_to
  title: Applies to
  type: string
  constraints: {required: true, maxLength: 100}
- name: standard
  title: Standard
  type: number
  constraints: {required: true, minimum: '0'}
- name: unit
  title: Unit
  type: string
  constraints:
    required: true
    enum: [Mu, mu, People, people, Households, households, Month, month, Times, times]
- name: document
  title: Document
  type: string
  constraints: {maxLength: 60}
- {name: ask_at, title: Ask at, type: string}
- name: from_age
  title: From age
  type: integer
  constraints: {minimum: 0, maximum: 130}
- name: to_age
  title: To age
  type: integer
  constraints: {minimum: 0, maximum: 130}
- name: when_it_is_paid
  title: When it is paid
  type: string
  constraints: {maxLength: 60}
- name: how_to_apply
  title: How to apply
  type: string
  constraints: {maxLength: 120}
- name: what_to_bring
  title: What to bring
  type: string
  constraints: {maxLength: 120}

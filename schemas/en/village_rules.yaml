# The text in force, past revisions, and the five steps from gathering views to publication.
# A plain Table Schema, generated from the shipped ../village_rules.yaml. cunwu does not read it.
name: village_rules
title: Village rules
fieldsMatch: superset
fields:
- {name: number, title: Article, type: string}
- {name: article, title: Article, type: string}
- name: title
  title: Title
  type: string
  constraints: {maxLength: 100}
- name: text
  title: Content
  type: string
  constraints: {required: true, maxLength: 5000}
- name: chapter
  title: Chapter
  type: string
  constraints: {maxLength: 300}
- name: number_as_printed
  title: Number as printed
  type: string
  constraints: {maxLength: 20}
- name: former_article
  title: Former article
  type: string
  constraints: {maxLength: 60, pattern: '[0-9][0-9, ]*'}
- {name: status, title: Status, type: string}

name: well
title: 水井
fields:
  - {name: 编号, type: string, constraints: {required: true}}
  - {name: 深度, type: number, unit: 米, step: "0.1"}
  - {name: 已交, type: boolean}
disclosure:
  category: affairs
  question: 井有多深？
  layout: register
  cadence: standing
  applies_to: [village]
  valid_from: "2026-01-01"
  laws:
    requires: {rules: [{filled: [深度], where: {已交: [交了]}}]}

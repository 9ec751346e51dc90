name: well
title: 水井
fields:
  - {name: 编号, type: string, constraints: {required: true}}
  - {name: 深度, type: number, unit: 米, role: amount, step: "0.1"}
disclosure:
  category: affairs
  question: 井有多深？
  layout: register
  cadence: standing
  applies_to: [village]
  valid_from: "2026-01-01"

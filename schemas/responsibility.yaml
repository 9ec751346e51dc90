# Village liaison duties. Who is responsible for each village in a special task, and until when; one row per
# village and task.
name: responsibility
title: 包村责任
description: 专项工作中各村由谁负责，负责到哪一天；一村一项只有一行
vocabulary: vocabulary/responsibility.yaml
fields:
  - {name: 村, title: Village, type: string, example: 青石村, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 专项, title: Special task, type: string, example: 换届选举, role: category, constraints: {required: true, maxLength: 30}}
  - {name: 包村领导, title: Liaison leader, type: string, example: 镇人大主席, constraints: {required: true, maxLength: 40}}
  - {name: 包村部门, title: Liaison department, type: string, example: 镇党政办公室, constraints: {required: true, maxLength: 40}}
  - {name: 驻村干部, title: Official stationed in village, type: string, example: 农业服务中心干部, constraints: {required: true, maxLength: 40}}
  - {name: 村里第一责任人, title: Person first responsible in village, type: string, example: 村党支部书记, constraints: {required: true, maxLength: 40}}
  - {name: 开始日, title: Start date, type: date, example: "2026-01-05", role: date, constraints: {required: true}}
  - {name: 结束日, title: Finish date, type: date, example: "2026-12-31"}
primaryKey: [村, 专项]
row: {title: 村, outcome: 专项, facts: [包村领导, 驻村干部]}
disclosure:
  category: election
  question: 我们村归镇里谁管，找谁？
  layout: roster
  cadence: yearly
  applies_to: [township]
  basis: {}
  answers:
    summary:
      time: record
      say: "{村:list}都写明了包村领导和驻村干部。"
      lines: {title: 包村领导, by: 村, note: "{包村领导:list}"}
  laws:
    date_order: {rules: [{dates: [开始日, 结束日]}]}
    distinct: {rules: [{columns: [包村领导, 驻村干部]}]}

# Three kinds of matters. Who handles major, minor and private matters, and their progress.
name: three_matters
title: 三事分流
description: 大事、小事、私事各由谁办，办到哪一步
vocabulary: vocabulary/three_matters.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村三事分流清单, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 公布日, title: Published, type: date, example: "2026-10-13", role: date, constraints: {required: true}}
  - {name: 大事数, title: Number of big matters, type: integer, unit: 件, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 小事数, title: Number of small matters, type: integer, unit: 件, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 私事数, title: Number of private matters, type: integer, unit: 件, example: "3", constraints: {required: true, minimum: "0"}}
parts:
  # Big matters
  大事:
    title: 大事：政府部门办
    fields:
      - {name: 事项, title: Matter, type: string, example: 河堤加固, role: lead, constraints: {required: true, maxLength: 60}}
      # 政府部门 = Government department
      - {name: 谁来办, title: Who handles it, type: string, example: 政府部门, role: category, constraints: {required: true, enum: [政府部门]}}
      - {name: 具体承办, title: Actually done by, type: string, example: 县水利局, constraints: {required: true, maxLength: 60}}
      # 未开始 = Not begun, 办理中 = Being handled, 已办结 = Closed, 长期办理 = Ongoing
      - {name: 进度, title: Progress, type: string, example: 办理中, constraints: {required: true, enum: [未开始, 办理中, 已办结, 长期办理]}}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [事项]
    row: {title: 事项, outcome: 说明, notes: [具体承办], state: 进度, unfinished: [未开始, 办理中], done: [已办结]}
  # Small matters
  小事:
    title: 小事：村（社区）牵头办
    fields:
      - {name: 事项, title: Matter, type: string, example: 路灯更换, role: lead, constraints: {required: true, maxLength: 60}}
      # 村（居）两委牵头 = Led by the Party branch and committee,
      # 村（居）民小组 = Villagers' (residents') group
      - {name: 谁来办, title: Who handles it, type: string, example: 村（居）两委牵头, role: category, constraints: {required: true, enum: [村（居）两委牵头, 村（居）民小组]}}
      - {name: 具体承办, title: Actually done by, type: string, example: 村委会委员, constraints: {required: true, maxLength: 60}}
      # 未开始 = Not begun, 办理中 = Being handled, 已办结 = Closed, 长期办理 = Ongoing
      - {name: 进度, title: Progress, type: string, example: 办理中, constraints: {required: true, enum: [未开始, 办理中, 已办结, 长期办理]}}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [事项]
    row: {title: 事项, outcome: 说明, notes: [具体承办], state: 进度, unfinished: [未开始, 办理中], done: [已办结]}
  # Private matters
  私事:
    title: 私事：自己办
    fields:
      - {name: 事项, title: Matter, type: string, example: 家里水管漏水, role: lead, constraints: {required: true, maxLength: 60}}
      # 自己办 = Oneself, 邻里互助 = Help from neighbours, 市场服务 = Market services
      - {name: 谁来办, title: Who handles it, type: string, example: 自己办, role: category, constraints: {required: true, enum: [自己办, 邻里互助, 市场服务]}}
      - {name: 具体承办, title: Actually done by, type: string, example: 户主, constraints: {required: true, maxLength: 60}}
      # 未开始 = Not begun, 办理中 = Being handled, 已办结 = Closed, 长期办理 = Ongoing
      - {name: 进度, title: Progress, type: string, example: 办理中, constraints: {required: true, enum: [未开始, 办理中, 已办结, 长期办理]}}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [事项]
    row: {title: 事项, outcome: 说明, notes: [具体承办], state: 进度, unfinished: [未开始, 办理中], done: [已办结]}
disclosure:
  category: community
  question: 我的事该找政府、找村里，还是自己办？
  layout: document
  cadence: yearly
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  answers:
    summary:
      time: record
      say: "大事找政府，小事找村（居）委会，私事自己办。"
      also:
        - {part: 大事, say: "大事：{事项:list}。"}
        - {part: 小事, say: "小事：{事项:list}。"}
        - {part: 私事, say: "私事：{事项:list}。"}
  laws:
    counts: {rules: [{stated: 大事数, part: 大事}, {stated: 小事数, part: 小事}, {stated: 私事数, part: 私事}]}
    requires: {rules: [{part: 大事, filled: [说明], where: {进度: [长期办理]}}, {part: 小事, filled: [说明], where: {进度: [长期办理]}}]}

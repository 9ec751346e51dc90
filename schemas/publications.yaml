# Disclosure register. Who prepared and reviewed each disclosure, and when it was posted; corrections and
# periods with nothing to report are also recorded here.
name: publications
title: 公开登记簿
description: 每次公开由谁编制、谁审核、何时张贴；更正和「本期无」也在这里登记
fieldsMatch: superset
fields:
  - {name: 项目, title: Item, type: string, example: 财务收支, constraints: {required: true}}
  - {name: 期间, title: Period, type: string, example: 2026-09, constraints: {required: true}}
  - {name: 次, title: Times, type: integer, example: "1", constraints: {required: true, minimum: "1"}}
  # 公开 = Disclosure, 更正 = Correction, 本期无 = Nothing this period
  - {name: 类型, title: Type, type: string, example: 公开, constraints: {required: true, enum: [公开, 更正, 本期无]}}
  - {name: 编制, title: Prepared by, type: string, example: 报账员, constraints: {required: true}}
  - {name: 审核, title: Reviewed by, type: string, example: 村务监督委员会, constraints: {required: true}}
  - {name: 审核日, title: Review date, type: date, example: "2026-10-09"}
  - {name: 张贴起, title: Posted from, type: date, example: "2026-10-12"}
  - {name: 张贴止, title: Posted until, type: date, example: "2026-10-27"}
  - {name: 地点, title: Place, type: string, example: 村委会公开栏}
  - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
  - {name: 票据, title: Attached receipts, type: string, role: receipts, optional: true, description: 整期的票据：照片或 PDF，每张一句说明和一个指纹}
primaryKey: [项目, 期间, 次]
disclosure:
  category: affairs
  question: 哪些已经公开，谁审核的，贴到哪一天？
  layout: register
  cadence: standing
  applies_to: [village, community, township, county]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}

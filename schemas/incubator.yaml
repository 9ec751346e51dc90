# Incubation centre and social work stations. Premises, resident organisations, courses, training and projects
# of the incubation centre, social work stations and social work rooms, with a total in the last row.
name: incubator
title: 孵化中心社工站
description: 孵化中心、社工站和社工室的场地、入驻组织、课程、培训和项目，末行合计
vocabulary: vocabulary/incubator.yaml
fields:
  - {name: 站点, title: Site, type: string, example: 县社会组织孵化中心, role: lead, constraints: {required: true, unique: true, maxLength: 40}}
  # 孵化中心 = Incubation centre, 社工站 = Social work station, 社工室 = Social work room
  - {name: 类型, title: Type, type: string, example: 孵化中心, role: category, words: [孵化中心, 社工站, 社工室]}
  - {name: 面积, title: Area, type: number, unit: 平方米, step: "0.01", example: "620.00", constraints: {required: true, minimum: "0"}}
  - {name: 入驻组织, title: Resident organisations, type: integer, unit: 家, example: "9", constraints: {required: true, minimum: "0"}}
  - {name: 课程讲座, title: Courses and lectures, type: integer, unit: 场, example: "12", constraints: {required: true, minimum: "0"}}
  - {name: 培训, title: Training, type: integer, unit: 人次, example: "346", constraints: {required: true, minimum: "0"}}
  - {name: 开展项目, title: Projects carried out, type: integer, unit: 个, example: "4", constraints: {required: true, minimum: "0"}}
  - {name: 开放, title: Opening hours, type: string, example: "周一至周五 9:00–17:00", constraints: {maxLength: 60}}
primaryKey: [站点]
row: {title: 站点, facts: [开展项目, 课程讲座, 培训]}
disclosure:
  category: community
  question: 孵化中心和社工站一年做了什么，多少人受益？
  layout: register
  cadence: yearly
  applies_to: [county]
  basis: {}
  answers:
    summary:
      time: record
      say: "各站点开展项目 {开展项目:sum}，课程讲座 {课程讲座:sum}，培训 {培训:sum}。"
  laws:
    total: {label: 站点, total: 合计, of: [面积, 入驻组织, 课程讲座, 培训, 开展项目]}

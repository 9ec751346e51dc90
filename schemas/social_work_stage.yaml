# Oversight of social work projects. Approval, contract, mid-term and final assessment of social work
# projects, with contract amount, amount paid and score.
name: social_work_stage
title: 社工项目监管
description: 社会工作项目的立项、签约、中期和末期评估，合同金额、已付和得分
vocabulary: vocabulary/social_work_stage.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: SG-2025-01, constraints: {required: true, unique: true, pattern: "SG-[0-9]{4}-[0-9]{2}"}}
  - {name: 项目, title: Item, type: string, example: 留守儿童周末陪伴, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 承接机构, title: Implementing body, type: string, example: 示范县青苗儿童服务社, role: entity, constraints: {required: true, maxLength: 60}}
  - {name: 统一社会信用代码, title: Unified social credit code, type: string, example: 52999900MA0001106N, constraints: {required: true, maxLength: 18}}
  - {name: 合同金额, title: Contract amount, type: number, unit: 元, step: "0.01", example: "80000.00", role: amount, constraints: {required: true, minimum: "0"}}
  - {name: 已付, title: Paid so far, type: number, unit: 元, step: "0.01", example: "64000.00", constraints: {required: true, minimum: "0"}}
  - {name: 未付, title: Not yet paid, type: number, unit: 元, step: "0.01", example: "16000.00", constraints: {required: true}}
  - {name: 立项日, title: Date taken up, type: date, example: "2025-02-20", role: date, constraints: {required: true}}
  - {name: 签约日, title: Date contract was signed, type: date, example: "2025-03-10"}
  - {name: 中期评估日, title: Mid-term assessment date, type: date, example: "2025-08-28"}
  - {name: 末期评估日, title: Final assessment date, type: date, example: "2025-12-18"}
  - {name: 评估方, title: Assessed by, type: string, example: 县社会工作协会评估组, constraints: {maxLength: 60}}
  - {name: 得分, title: Score, type: number, unit: 分, step: "0.1", example: "88.5", constraints: {minimum: "0"}}
  # 立项 = Approved as a project, 实施 = Under way, 中期整改 = Mid-term changes required,
  # 待末期评估 = Awaiting final assessment, 已结项 = Project closed, 终止 = Terminated
  - {name: 状态, title: Status, type: string, example: 已结项, role: stage, constraints: {required: true, enum: [立项, 实施, 中期整改, 待末期评估, 已结项, 终止]}}
primaryKey: [编号]
row: {title: 项目, outcome: 承接机构, amount: 已付, facts: [合同金额], state: 状态, unfinished: [立项, 实施, 中期整改, 待末期评估], done: [已结项]}
disclosure:
  category: projects
  question: 社工项目做到哪一步，谁评估的，钱付了多少？
  layout: project
  cadence: yearly
  applies_to: [county]
  basis: {}
  in_force: {ended: {状态: [终止]}}
  answers:
    summary:
      counts: 个
      time: to_date
      say: "社工项目的合同金额 {合同金额:sum}，已付 {已付:sum}，未付 {未付:sum}。"
      also:
        - {say: "{状态:tally}。"}
      heading: 合同金额
      figure: "合同金额:sum"
  laws:
    sums: {rules: [{is: 未付, of: [合同金额], less: [已付]}]}
    date_order: {rules: [{dates: [立项日, 签约日, 中期评估日, 末期评估日]}]}
    distinct: {rules: [{columns: [承接机构, 评估方]}]}
    credit_code: {rules: [{column: 统一社会信用代码, prefixes: ["51", "52", "53"]}]}
    budget: {rules: [{plan: 合同金额, actual: 已付}]}
    reference: {rules: [{column: 统一社会信用代码, item: social_orgs, to: 统一社会信用代码}]}
    requires: {rules: [{filled: [签约日, 中期评估日, 末期评估日, 得分], where: {状态: [已结项]}}, {filled: [签约日], where: {状态: [实施, 中期整改, 待末期评估]}}]}

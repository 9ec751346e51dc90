# Construction projects. Construction work in the village: the budget, contract price, final price, amount
# paid and progress.
name: projects
title: 工程项目
description: 村里的工程：预算、合同价、结算价、付了多少，做到哪一步
vocabulary: vocabulary/projects.yaml
fieldsMatch: superset
fields:
  - {name: 项目号, title: Project number, type: string, example: "2026-02", constraints: {required: true, unique: true}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, description: 是谁的：村委会的，还是村集体经济组织的, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 项目, title: Item, type: string, example: 三组道路硬化, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 预算, title: Budget, type: number, unit: 元, step: "0.01", example: "132000.00", constraints: {required: true, minimum: "0"}}
  - {name: 资金来源, title: Source of funds, type: string, example: 一事一议财政奖补和村集体, constraints: {maxLength: 60}}
  - {name: 决议, title: Resolution, type: string, example: 2026-03-28 村民代表会议, constraints: {maxLength: 60}}
  - {name: 开标日, title: Bid opening date, type: date, example: "2026-06-03", description: 经过招标比选的，写招标比选登记的开标日}
  - {name: 施工单位, title: Contractor, type: string, example: 川水建筑队, constraints: {maxLength: 60}}
  - {name: 合同价, title: Contract price, type: number, unit: 元, step: "0.01", example: "126000.00", constraints: {minimum: "0"}}
  - {name: 结算价, title: Settlement price, type: number, unit: 元, step: "0.01", constraints: {minimum: "0"}}
  - {name: 已付, title: Paid so far, type: number, unit: 元, step: "0.01", example: "100200.00", constraints: {minimum: "0"}}
  - {name: 不经村账, title: Paid directly, type: number, unit: 元, step: "0.01", role: off_books, optional: true, description: 已付的钱里，由别的单位直接付的, constraints: {minimum: "0"}}
  - {name: 开工日, title: Work started, type: date, example: "2026-06-22"}
  - {name: 完工日, title: Work finished, type: date}
  - {name: 验收日, title: Acceptance date, type: date}
  - {name: 验收情况, title: Outcome of acceptance, type: string, optional: true, description: 验收的结论，如「验收合格」, constraints: {maxLength: 60}}
  # 未开工 = Not started, 施工中 = Under construction, 已完工 = Finished, 已验收 = Accepted, 停工 = Stopped
  - {name: 进度, title: Progress, type: string, example: 施工中, role: category, constraints: {enum: [未开工, 施工中, 已完工, 已验收, 停工]}}
  - {name: 备注, title: Remarks, type: string, constraints: {maxLength: 100}}
  - {name: 票据, title: Attached receipts, type: string, role: receipts, optional: true, description: 票据的照片或 PDF，每张一句说明和一个指纹}
primaryKey: [项目号]
row: {title: 项目, outcome: 施工单位, amount: 已付, facts: [项目号, 合同价, 结算价, 验收情况], state: 进度, unfinished: [未开工, 施工中, 停工], done: [已验收]}
disclosure:
  category: projects
  question: 工程花多少钱，做到哪一步，付了多少？
  layout: project
  cadence: yearly
  updated_quarterly: [village]
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-35], community: [RC25-34]}
  things:
    key: 项目号
    cited: 项目
    now: [进度, 验收情况, 备注]
    done: 已付
    of: 合同价
    final: 结算价
    steps: {决议: 开会决定, 开标日: 开标, 开工日: 开工, 完工日: 完工, 验收情况: 验收, 验收日: 验收}
  answers:
    all:
      time: to_date
      say: "工程预算合计 {预算:sum}。"
      also:
        - {say: "累计已付 {已付:sum}。"}
        - {having: 不经村账, say: "已付的钱里 {不经村账:sum}不经村账。"}
        - {where: {进度: [施工中]}, say: "正在施工的是{项目:list}。"}
        - {where: {进度: [未开工]}, say: "还没有开工的是{项目:list}。"}
        - {where: {进度: [停工]}, say: "停工的是{项目:list}。"}
      heading: 工程累计已付
      figure: "已付:sum"
      lines:
        title: 各项已付
        by: 项目号
        figure: 已付
        note: "{进度}"
        label: "{项目}"
        out: true
        also:
          - {say: "{验收情况}"}
          - {say: "施工单位：{施工单位}"}
    project:
      question: "{项目}花多少钱，谁做的，做到哪一步？"
      each: 项目号
      time: to_date
      say: "{项目}预算 {预算}。"
      also:
        - {say: "累计已付 {已付}。"}
        - {having: 不经村账, say: "已付的钱里 {不经村账:sum}不经村账。"}
        - {say: "施工单位：{施工单位}。"}
        - {say: "合同价 {合同价}。"}
        - {say: "结算价 {结算价}。"}
        - {say: "进度：{进度}。"}
        - {say: "验收情况：{验收情况}。"}
        - {where: {进度: [已完工, 已验收]}, say: "完工日是{完工日}。"}
        - {where: {进度: [未开工, 施工中, 停工]}, say: "还没有完工，表里写的完工日是{完工日}。"}
      heading: 累计已付
      figure: 已付
  laws:
    date_order: {rules: [{dates: [开工日, 完工日, 验收日]}]}
    budget:
      rules:
        - {plan: 预算, actual: 合同价}
        - {plan: 合同价, actual: 结算价}
        - {plan: 结算价, actual: 已付}
        - {plan: 合同价, actual: 已付, where: {进度: [未开工, 施工中, 已完工, 停工]}}
    requires:
      rules:
        - {filled: [决议], over: 预算, threshold: project_decision}
        - {filled: [开标日], over: 预算, threshold: tender}
        - {filled: [开工日], where: {进度: [施工中]}}
        - {filled: [完工日], where: {进度: [已完工]}}
        - {filled: [验收日, 结算价], where: {进度: [已验收]}}
    reference: {rules: [{column: 开标日, item: tenders, to: 开标日}]}

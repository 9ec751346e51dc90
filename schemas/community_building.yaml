# Community building. Community building projects: the length of each round, the budget, the amount spent, the
# number of events and attendance.
name: community_building
title: 社区营造
description: 社区营造项目：几年一轮、预算多少、用了多少、办了几场、多少人来
vocabulary: vocabulary/community_building.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: S01, constraints: {required: true, unique: true}}
  - {name: 项目, title: Item, type: string, example: 河边花园共建, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 牵头, title: Led by, type: string, example: 河心邻里互助会, constraints: {required: true, maxLength: 60}}
  - {name: 资金来源, title: Source of funds, type: string, example: 县社区营造专项, role: category, constraints: {required: true, maxLength: 40}}
  - {name: 周期起, title: Round starts, type: date, example: "2025-01-01", constraints: {required: true}}
  - {name: 周期止, title: Round ends, type: date, example: "2027-12-31", constraints: {required: true}}
  - {name: 周期预算, title: Round budget, type: number, unit: 元, step: "0.01", example: "90000.00", constraints: {required: true, minimum: "0"}}
  - {name: 以前年度已用, title: Used in earlier years, type: number, unit: 元, step: "0.01", example: "28000.00", constraints: {required: true, minimum: "0"}}
  - {name: 本年已用, title: Used this year, type: number, unit: 元, step: "0.01", example: "21600.00", constraints: {required: true, minimum: "0"}}
  - {name: 累计已用, title: Used in total, type: number, unit: 元, step: "0.01", example: "49600.00", constraints: {required: true, minimum: "0"}}
  - {name: 剩余, title: Left over, type: number, unit: 元, step: "0.01", example: "40400.00", role: balance, constraints: {required: true}}
  - {name: 本年活动, title: Activities this year, type: integer, unit: 场, example: "18", constraints: {required: true, minimum: "0"}}
  - {name: 参与人次, title: Attendances, type: integer, unit: 人次, example: "640", constraints: {required: true, minimum: "0"}}
  - {name: 成果, title: Outcome, type: string, constraints: {maxLength: 200}}
primaryKey: [编号]
row: {title: 项目, outcome: 成果, amount: 本年已用, notes: [参与人次]}
disclosure:
  category: community
  question: 社区营造花了多少钱，办了什么，多少人参加？
  layout: project
  cadence: yearly
  applies_to: [community, township, county]
  basis: {community: [RC25-34]}
  in_force: {from: 周期起}
  answers:
    summary:
      time: record
      say: "社区营造本年用了 {本年已用:sum}，预算还剩 {剩余:sum}。"
      also:
        - {say: "用在{项目:list}。"}
      heading: "{year}年已用"
      figure: "本年已用:sum"
  laws:
    sums: {rules: [{is: 累计已用, of: [以前年度已用, 本年已用]}, {is: 剩余, of: [周期预算], less: [累计已用]}]}
    date_order: {rules: [{dates: [周期起, 周期止]}]}
    budget: {rules: [{plan: 周期预算, actual: 累计已用}]}

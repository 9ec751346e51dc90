# Case-by-case village projects. A project to which villagers contribute money and labour: where the funding
# comes from, what each person pays, and how it was voted on and reviewed.
name: one_matter
title: 一事一议
description: 村民筹资筹劳办一件事：总投资从哪里来、每人出多少、表决和审核经过
vocabulary: vocabulary/one_matter.yaml
fields:
  - {name: 项目, title: Item, type: string, example: 五组机耕道拓宽, role: lead, constraints: {required: true, maxLength: 60}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 表决日, title: Vote date, type: date, example: "2026-09-05", constraints: {required: true}}
  - {name: 批复日, title: Date of reply, type: date, example: "2026-09-22", role: date, constraints: {required: true}}
  - {name: 总投资, title: Total investment, type: number, unit: 元, step: "0.01", example: "68000.00", constraints: {required: true, minimum: "0"}}
  - {name: 财政奖补, title: Fiscal reward and subsidy, type: number, unit: 元, step: "0.01", example: "27200.00", constraints: {required: true, minimum: "0"}}
  - {name: 筹资人数, title: People paying, type: integer, unit: 人, example: "159", constraints: {required: true, minimum: "0"}}
  - {name: 人均筹资, title: Raised per person, type: number, unit: 元, step: "0.01", example: "30.00", role: standard, constraints: {required: true, minimum: "0"}}
  - {name: 筹资, title: Funds raised, type: number, unit: 元, step: "0.01", example: "4770.00", constraints: {required: true, minimum: "0"}}
  - {name: 以资代劳, title: Paid in place of labour, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true, minimum: "0"}}
  - {name: 村集体投入, title: Paid by the village collective, type: number, unit: 元, step: "0.01", example: "31030.00", constraints: {required: true, minimum: "0"}}
  - {name: 社会捐赠, title: Public donations, type: number, unit: 元, step: "0.01", example: "5000.00", constraints: {required: true, minimum: "0"}}
  - {name: 其他投入, title: Other investment, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true, minimum: "0"}}
  - {name: 免筹人数, title: People exempt, type: integer, unit: 人, example: "12", constraints: {required: true, minimum: "0"}}
  - {name: 筹劳人数, title: People giving labour, type: integer, unit: 人, example: "96", constraints: {required: true, minimum: "0"}}
  - {name: 筹劳工日, title: Labour days, type: integer, unit: 工日, example: "192", constraints: {required: true, minimum: "0"}}
  - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "58", constraints: {required: true, minimum: "0"}}
  - {name: 实到, title: Present, type: integer, unit: 人, example: "52", constraints: {required: true, minimum: "0"}}
  - {name: 赞成, title: For, type: integer, unit: 人, example: "47", constraints: {required: true, minimum: "0"}}
  - {name: 反对, title: Against, type: integer, unit: 人, example: "3", constraints: {required: true, minimum: "0"}}
  - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "2", constraints: {required: true, minimum: "0"}}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # People exempt from paying under the rules
  免筹:
    title: 按规定不出钱的人
    fields:
      - {name: 类别, title: Category, type: string, example: 最低生活保障对象, role: lead, constraints: {required: true, maxLength: 30}}
      - {name: 人数, title: Number of people, type: integer, unit: 人, example: "12", constraints: {required: true, minimum: "0"}}
    primaryKey: [类别]
    row: {title: 类别, amount: 人数}
  # Step
  步骤:
    title: 经过
    fields:
      # 提出方案 = Proposal, 事前公示 = Display beforehand, 会议表决 = Meeting vote,
      # 镇初审 = First review by the town, 县复核 = Second review by the county, 结果公布 = Result published
      - {name: 步骤, title: Step, type: string, example: 提出方案, role: stage, constraints: {required: true, enum: [提出方案, 事前公示, 会议表决, 镇初审, 县复核, 结果公布]}}
      - {name: 日期, title: Date, type: date, example: "2026-08-12", role: date, constraints: {required: true}}
      - {name: 说明, title: Note, type: string, constraints: {maxLength: 200}}
    primaryKey: [步骤]
  # Vote
  表决:
    title: 表决
    fields:
      # 村民会议 = Villagers' assembly, 村民代表会议 = Villagers' representatives' meeting,
      # 村民小组会议 = Villagers' group meeting
      - {name: 会议, title: Meeting, type: string, example: 村民小组会议, role: body, constraints: {required: true, enum: [村民会议, 村民代表会议, 村民小组会议]}}
      - {name: 日期, title: Date, type: date, example: "2026-09-05", role: date, constraints: {required: true}}
      # 成年村民 = Adult villagers, 户代表 = Household representatives
      - {name: 参会方式, title: Who takes part, type: string, example: 户代表, role: by, constraints: {enum: [成年村民, 户代表]}}
      - {name: 应到, title: Expected to attend, type: integer, unit: 人, example: "58", role: members, constraints: {required: true, minimum: "1"}}
      - {name: 实到, title: Present, type: integer, unit: 人, example: "52", role: present, constraints: {required: true, minimum: "0"}}
      - {name: 同意, title: In favour, type: integer, unit: 人, example: "47", role: "yes", constraints: {required: true, minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 人, example: "3", role: "no", constraints: {required: true, minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 人, example: "2", role: abstained, constraints: {required: true, minimum: "0"}}
    primaryKey: [会议, 日期]
    row: {title: 会议, notes: [日期], facts: [应到, 实到, 同意, 反对, 弃权]}
disclosure:
  category: projects
  question: 大家凑钱办的这件事，每人出多少，总共花多少？
  layout: document
  cadence: event
  applies_to: [village]
  basis: {village: [VC18-30, VC25-35, VC18-24, VC25-28]}
  answers:
    summary:
      question: "{项目}每人出多少钱，总共花多少？"
      say: "{项目}按方案每人筹资 {人均筹资}。"
      also:
        - {say: "总投资 {总投资}。"}
        - {say: "{筹资人数}共筹 {筹资}。"}
        - {say: "财政奖补 {财政奖补}。"}
        - {having: 筹劳工日, say: "另有 {筹劳人数}出工，共{筹劳工日}。"}
        - {having: 以资代劳, say: "以资代劳 {以资代劳}。"}
        - {having: 村集体投入, say: "村集体投入 {村集体投入}。"}
        - {having: 社会捐赠, say: "社会捐赠 {社会捐赠}。"}
        - {having: 其他投入, say: "其他投入 {其他投入}。"}
      heading: "{项目}每人筹资"
      figure: 人均筹资
  laws:
    sums:
      rules:
        - {is: 总投资, of: [财政奖补, 筹资, 以资代劳, 村集体投入, 社会捐赠, 其他投入]}
        - {is: 实到, of: [赞成, 反对, 弃权]}
    product: {of: [筹资人数, 人均筹资], is: 筹资}
    part_totals: {rules: [{stated: 免筹人数, part: 免筹, of: 人数}]}
    shares: {rules: [{votes: 赞成, of: 实到, more_than: 1/2, basis: 村民会议到会人员过半数通过}]}
    majority: {votes: 表决, households: 户代表}
    stages: {part: 步骤, stage: 步骤, date: 日期, order: [提出方案, 事前公示, 会议表决, 镇初审, 县复核, 结果公布]}

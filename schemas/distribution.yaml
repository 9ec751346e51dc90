# Distribution of earnings. How a year's earnings are calculated and distributed: part is first set aside for
# the reserve and welfare fund, then members are paid according to their shares.
name: distribution
title: 收益分配
description: 一年的收益怎样算出来、怎样分：先提公积公益金，再按份额分给成员
vocabulary: vocabulary/distribution.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 青石村集体经济组织 2025 年收益分配方案, role: lead, constraints: {required: true, maxLength: 60}}
  # 村委会 = Villagers' committee, 村集体 = Village collective, 组级集体 = Group collective,
  # 居委会 = Residents' committee
  - {name: 主体, title: Entity, type: string, example: 村集体, role: entity, constraints: {required: true, enum: [村委会, 村集体, 组级集体, 居委会]}}
  - {name: 通过日期, title: Date adopted, type: date, example: "2026-03-21", role: date}
  - {name: 通过会议, title: Adopted by meeting, type: string, example: 成员大会, constraints: {maxLength: 40}}
  - {name: 方案公布日, title: Date the plan was published, type: date, example: "2026-03-08"}
  - {name: 成员总数, title: Total members, type: integer, unit: 人, example: "937", constraints: {minimum: "0"}}
  - {name: 同意人数, title: Members who agreed, type: integer, unit: 人, example: "702", constraints: {minimum: "0"}}
  - {name: 经营收入, title: Operating income, type: number, unit: 元, step: "0.01", example: "180000.00", constraints: {required: true}}
  - {name: 投资收益, title: Investment earnings, type: number, unit: 元, step: "0.01", example: "26000.00", constraints: {required: true}}
  - {name: 补助收入, title: Grant income, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true}}
  - {name: 经营支出, title: Operating expenses, type: number, unit: 元, step: "0.01", example: "68000.00", constraints: {required: true}}
  - {name: 税金及附加, title: Taxes and surcharges, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true}}
  - {name: 管理费用, title: Administrative expenses, type: number, unit: 元, step: "0.01", example: "14000.00", constraints: {required: true}}
  - {name: 经营收益, title: Operating earnings, type: number, unit: 元, step: "0.01", example: "124000.00", constraints: {required: true}}
  - {name: 其他收入, title: Other income, type: number, unit: 元, step: "0.01", example: "3000.00", constraints: {required: true}}
  - {name: 公益支出, title: Public welfare expenses, type: number, unit: 元, step: "0.01", example: "52000.00", constraints: {required: true}}
  - {name: 其他支出, title: Other expenses, type: number, unit: 元, step: "0.01", example: "5000.00", constraints: {required: true}}
  - {name: 收益总额, title: Total earnings, type: number, unit: 元, step: "0.01", example: "70000.00", constraints: {required: true}}
  - {name: 所得税费用, title: Income tax expense, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true}}
  - {name: 净收益, title: Net earnings, type: number, unit: 元, step: "0.01", example: "70000.00", constraints: {required: true}}
  - {name: 年初未分配收益, title: Undistributed earnings at start of year, type: number, unit: 元, step: "0.01", example: "8000.00", constraints: {required: true}}
  - {name: 其他转入, title: Other transfers in, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true}}
  - {name: 可分配收益, title: Earnings available to distribute, type: number, unit: 元, step: "0.01", example: "78000.00", constraints: {required: true}}
  - {name: 提取公积公益金, title: Set aside for the accumulation and welfare fund, type: number, unit: 元, step: "0.01", example: "28000.00", constraints: {required: true}}
  - {name: 提取比例, title: Percentage set aside, type: number, unit: "%", step: "0.01", example: "40", description: 提取公积公益金占净收益的百分数}
  - {name: 份额总数, title: Total shares, type: integer, unit: 份, example: "1000", constraints: {minimum: "0"}}
  - {name: 每份分配, title: Paid per share, type: number, unit: 元, step: "0.01", example: "40.00", role: standard, constraints: {minimum: "0"}}
  - {name: 成员分配, title: Distributed to members, type: number, unit: 元, step: "0.01", example: "40000.00", constraints: {required: true}}
  - {name: 其他分配, title: Other distributions, type: number, unit: 元, step: "0.01", example: "0.00", constraints: {required: true}}
  - {name: 年末未分配收益, title: Undistributed earnings at end of year, type: number, unit: 元, step: "0.01", example: "10000.00", constraints: {required: true}}
  - {name: 发放起, title: Payment starts, type: date, example: "2026-10-25"}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 400}}
parts:
  # Distribution by group
  各组分配:
    title: 各组分配
    fields:
      - {name: 组, title: Group, type: string, example: 一组, role: group, constraints: {required: true}}
      - {name: 份额, title: Shares, type: integer, unit: 份, example: "182", constraints: {required: true, minimum: "0"}}
      - {name: 金额, title: Amount, type: number, unit: 元, step: "0.01", example: "7280.00", role: amount, constraints: {required: true, minimum: "0"}}
      - {name: 每份, title: Per share, type: number, unit: 元, step: "0.01", example: "50.00"}
    primaryKey: [组]
    row: {title: 组, amount: 金额, notes: [份额], facts: [每份]}
disclosure:
  category: finance
  question: 集体一年赚了多少，公家留多少，每一份分多少？
  layout: document
  cadence: yearly
  applies_to: [village]
  basis: {village: [VC18-30, VC25-35]}
  reminders:
    - {from: 发放起, say: "发分红，每份 {每份分配} 元"}
  entitlement:
    title: 分红
    rate: 每份分配
    per_share: true
    paid: 发放起
    show: [说明]
    groups: {part: 各组分配, name: 组, rate: 每份, shares: 份额, amount: 金额}
  answers:
    dividend:
      question: 分红每份多少钱，哪天发？
      say: "{span}的收益，{主体}每份分 {每份分配}，{份额总数}共分 {成员分配}。"
      also:
        - {having: 成员分配, say: "从{发放起}起发放。"}
      heading: "{主体}每份分红"
      figure: 每份分配
      lines: {title: 各组分到, by: 组, figure: "金额:sum", note: "{份额:sum}", part: 各组分配, qualifiers: [{say: "每份 {每份}"}]}
    payout:
      question: 分红怎么发，方案里是怎么说明的？
      having: 成员分配
      say: "{span}的收益分配方案里写着：{说明}。"
    earnings:
      question: 集体的净收益有多少，留了多少？
      say: "{主体}净收益 {净收益}，提取公积公益金 {提取公积公益金}，分给成员 {成员分配}。"
      also:
        - {having: 其他分配, say: "其他分配 {其他分配}。"}
        - {say: "年末未分配收益 {年末未分配收益}，是连同往年一起算的。"}
      heading: 净收益
      figure: 净收益
  laws:
    sums:
      rules:
        - {is: 经营收益, of: [经营收入, 投资收益, 补助收入], less: [经营支出, 税金及附加, 管理费用]}
        - {is: 收益总额, of: [经营收益, 其他收入], less: [公益支出, 其他支出]}
        - {is: 净收益, of: [收益总额], less: [所得税费用]}
        - {is: 可分配收益, of: [净收益, 年初未分配收益, 其他转入]}
        - {is: 年末未分配收益, of: [可分配收益], less: [提取公积公益金, 成员分配, 其他分配]}
    required_with:
      rules:
        - {filled: [通过日期, 通过会议], amounts: [成员分配, 其他分配]}
        - {filled: [份额总数, 每份分配], amounts: [成员分配, 每份分配]}
    product: {of: [份额总数, 每份分配], is: 成员分配}
    part_totals:
      rules:
        - {stated: 份额总数, part: 各组分配, of: 份额}
        - {stated: 成员分配, part: 各组分配, of: 金额}
    ratios:
      rules:
        - {is: 提取比例, of: 提取公积公益金, base: 净收益}
        - {part: 各组分配, is: 每份, of: 金额, base: 份额, times: "1"}
    gaps: {rules: [{from: 方案公布日, to: 通过日期, articles: {village: [CL25-46]}}]}
    shares: {rules: [{votes: 同意人数, of: 成员总数, articles: {village: [CL25-27-pass]}}]}
    limits: {rules: [{less: 同意人数, more: 成员总数}]}
    date_order: {rules: [{dates: [方案公布日, 通过日期, 发放起]}]}
    reference: {rules: [{column: 份额总数, item: collective_registration, to: 份额数}]}

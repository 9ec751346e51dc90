# A village's ledger: every receipt and payment of one month, in cash or through the bank.
# A file needs only the columns date, description, income and expense; cunwu fills in the other required ones.
# Write headings in lower case, with underscores for spaces: en/finance.yaml accepts only that spelling.
#
# This is a Frictionless Table Schema. README.md explains the keys that cunwu adds.
#
# The Chinese texts appear on pages and forms, so the English is in field titles and comments.
# The publication log holds a digest of the keys marked "logged", and of each field's position, name, type,
# role, unit and step. If you change one of these, the published ledgers get a public correction.

name: finance
title: 财务收支  # Income and expenses (logged)
description: 逐笔列出的现金和银行存款收支明细，按核算主体和账户分别结余
fieldsMatch: superset  # A file need not have every column.
vocabulary: vocabulary/finance.yaml  # Other headings and words that cunwu recognises, also in English

fields:
  # The entry's number in this file. If the column is missing, cunwu numbers the rows.
  - name: 序号
    title: Number
    type: string
    example: "001"
    constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}

  # The day on which the money moved.
  - name: 日期
    title: Date
    type: date
    role: date
    example: "2026-09-03"
    constraints: {required: true}

  # The number of the accountant's voucher for this entry.
  - name: 凭证号
    title: Voucher number
    type: string
    role: voucher
    example: 记-001

  # What the money was for. Villagers read this text as it is written.
  - name: 摘要
    title: Description
    type: string
    role: lead
    example: 收二组鱼塘承包费  # Fee for Group 2's fish pond
    constraints: {required: true, maxLength: 200}

  # Whose money it is. These words are standard, but a village may use its own name, such as 一组 (Group 1).
  - name: 主体
    title: Entity
    description: 是谁的：村委会的，还是村集体经济组织的
    type: string
    role: entity
    example: 村集体
    default: 集体  # Collective: the file does not say which body
    constraints: {required: true}
    words:
      - 村委会    # Village committee
      - 村集体    # Village collective
      - 组级集体  # Group collective
      - 居委会    # Residents' committee

  # Where the money is kept. A village may use its own name, such as 专户 (special account) or 定期存款 (fixed
  # deposit). Each entity's account is a book with its own balance. Rules match a name by its standard word.
  - name: 账户
    title: Account
    type: string
    role: account
    example: 银行
    default: 未分账户  # The file does not separate its accounts
    constraints: {required: true}
    words: [现金, 银行]  # Cash, Bank

  # The kind of income or expense. These words are standard, but a village may also use its own.
  - name: 类别
    title: Category
    type: string
    role: category
    example: 发包收入
    default: 未分类  # Unclassified
    constraints: {required: true}
    words:
      - 期初      # Opening balance
      - 上月结转  # Balance brought forward

      - 发包收入  # Contract income
      - 租赁收入  # Rental income
      - 经营收入  # Operating income
      - 投资收益  # Investment earnings
      - 财政补助  # Fiscal subsidy
      - 社会捐赠  # Public donations
      - 利息      # Interest
      - 其他收入  # Other income

      - 干部报酬  # Officials' pay
      - 误工补贴  # Compensation for lost work
      - 办公费    # Office costs
      - 水电费    # Water and electricity
      - 维修养护  # Repairs and upkeep
      - 工程建设  # Construction
      - 公益事业  # Public welfare
      - 环境卫生  # Environment and sanitation
      - 会议学习  # Meetings and study
      - 福利慰问  # Welfare and visits
      - 税费      # Taxes
      - 分红      # Dividend
      - 内部转账  # Internal transfer
      - 其他支出  # Other expenses

      - 借入款    # Borrowed
      - 归还借款  # Loan repaid
      - 借出款    # Lent
      - 收回借款  # Loan recovered
      - 押金      # Security deposits
      - 代收代付  # Collected and passed on
      - 存款投资  # Fixed deposits and investments

  # Money in, in yuan (元). To reverse or refund a receipt, write a negative amount here.
  - name: 收入
    title: Income
    description: 冲销和退款写在原来的一栏，写成负数
    type: number
    role: income
    unit: 元
    step: "0.01"
    example: "18000.00"

  # Money out. To reverse or refund a payment, write a negative amount here.
  - name: 支出
    title: Expense
    description: 冲销和退款写在原来的一栏，写成负数
    type: number
    role: expense
    unit: 元
    step: "0.01"

  # What the account holds after this entry. If the cell is empty, cunwu computes it.
  - name: 结余
    title: Balance
    type: number
    role: balance
    unit: 元
    step: "0.01"
    example: "616120.38"
    derived: true
    constraints: {required: true}

  # Anything else that villagers should know. This text is public too.
  - name: 备注
    title: Remarks
    type: string
    constraints: {maxLength: 300}

  # The contract (合同) or project that the money belongs to. For a refund, the original voucher (凭证).
  - name: 关联
    title: Belongs to
    description: 这笔钱是哪份合同、哪项工程的，如「合同 2024-03」；退款写原来的一笔，如「凭证 2026-07 记-008」
    type: string
    role: link
    optional: true

  # The meeting that decided on this money: the file name of its minutes, such as 2026-03-28--road.
  - name: 决议
    title: Resolution
    description: 决定这笔钱的会议，写会议记录的文件名，如 2026-03-28--road
    type: string
    role: meeting
    optional: true

  # The period that rent or pay is for, if it is not this one: 2026, 2026Q3 or 2026-09.
  - name: 所属期
    title: For the period
    description: 租金、报酬是别的哪一期的，如 2026、2026Q3、2026-09
    type: string
    role: for_period
    optional: true

  # Photographs or PDFs of the receipts, each given by a caption and a fingerprint.
  - name: 票据
    title: Attached receipts
    description: 票据的照片或 PDF，每张一句说明和一个指纹
    type: string
    role: receipts
    optional: true
primaryKey: [序号]

# How the ledger is published.
disclosure:
  # Other names for a village's folder of these records, besides the item's name and title.
  folders: [finances, income_and_expenses, 财务, 收支]
  # Where does the village's money come from, where does it go, and how much is left?
  question: 村里的钱从哪里来，花到哪里去，还剩多少？
  category: finance                   # The section of the menu (logged)
  layout: ledger                      # The kind of page (logged)
  cadence: monthly
  also_covers: [quarter, half, year]  # One file may cover a longer period.
  also_holds: finance_summary         # Summary statements may be kept in the same folder.
  applies_to: [village, community]
  basis:                              # The articles in law/ that require publication (logged)
    village: [VC18-30, VC25-35]
    community: [RC25-34]

  # Money of these categories only passes through the books. It is neither earned nor spent.
  natures:
    借入款: borrowed
    归还借款: repaid
    借出款: lent
    收回借款: recovered
    押金: deposit
    代收代付: passed_on
    存款投资: invested

  # The questions that cunwu answers for a ledger. The vocabulary has their phrasings.
  answers:
    balance: {}          # How much money does the village have?
    month: {}            # What came in and went out in a month?
    largest: {}          # What was a month's largest expense?
    year: {}             # What came in and went out in a year?
    income: {}           # Where did the money come from?
    spending: {}         # Where did the money go?
    year_largest: {}     # What was a year's largest expense?
    large: {}            # Which expenses were large?
    entity_income: {}    # How much did one entity receive?
    entity_spending: {}  # How much did one entity spend?
    entity_balance: {}   # How much does one entity have?
    account_balance: {}  # How much is in one account?
    part_of_year: {}     # What came in and went out in part of a year?
    income_of: {}        # How much came in under one category?
    spending_on: {}      # How much was spent on one category?

  # What is checked, besides the fields' types and constraints.
  laws:
    # [error] For each entity and account, a balance is the previous one plus income minus expense.
    # Internal transfers count as neither in the totals. (Logged, including the order of the keys.)
    running_balance: {by: [主体, 账户], transfers: {类别: [内部转账]}}

    # [error] Each account opens with the previous period's closing balance. A new or missing account is a
    # warning. (Logged.)
    continuity: {by: [主体, 账户]}

    # [warning] An opening balance is its account's first row, and an amount is on the side of its category.
    # Categories that are not listed, such as Interest, may be on either side.
    sides:
      rules:
        - opening: {类别: [期初]}
          carried: {类别: [上月结转]}
          income:
            类别: [发包收入, 租赁收入, 经营收入, 投资收益, 财政补助, 社会捐赠, 其他收入, 借入款, 收回借款]
          expense:
            类别: [干部报酬, 误工补贴, 办公费, 水电费, 维修养护, 工程建设, 公益事业, 环境卫生,
                   会议学习, 福利慰问, 税费, 分红, 其他支出, 归还借款, 借出款]

    # [warning] A negative amount is explained by "Belongs to", or by one of these words in the description or
    # remarks.
    reversals:
      rules:
        - column: 收入
          unless: [关联]
          told_in: [摘要, 备注]
          words: [冲, 退, 红字, 更正, 记错, 多记, refund, revers, correct]
        - column: 支出
          unless: [关联]
          told_in: [摘要, 备注]
          words: [冲, 退, 红字, 更正, 记错, 多记, refund, revers, correct]

    # [error] The cash balance is never below zero.
    not_negative:
      rules: [{column: 结余, where: {账户: [现金]}}]

    # [warning] The cash balance does not exceed cash_limit, if site_config/county.yaml sets one.
    ceilings:
      rules: [{column: 结余, threshold: cash_limit, where: {账户: [现金]}}]

    # [warning] Every date is within the file's period. If no date is, that is an error.
    in_period:
      rules: [{dates: [日期]}]

    # [warning] Each account's entries are in order of date.
    ascending:
      rules: [{column: 日期, by: [主体, 账户]}]

    # [warning] Voucher numbers have no gaps.
    continuous:
      rules: [{column: 凭证号}]

    # [warning] No two entries have the same date, description, entity, account and amount.
    repeated:
      rules:
        - columns: [日期, 摘要, 主体, 账户, 支出]
        - columns: [日期, 摘要, 主体, 账户, 收入]

    # [warning] Two kinds of entry need a remark. The warning quotes the rule's basis.
    requires:
      rules:
        # An expense of these categories above the county's large_expense says which meeting approved it,
        # unless "Resolution" or "Belongs to" is filled in. A ledger without any remarks is exempt.
        - filled: [备注]
          unless: [决议, 关联]
          if_used: 备注
          over: 支出
          threshold: large_expense
          basis: 大额支出在备注里写明哪次会议决定
          where:
            类别: [办公费, 水电费, 维修养护, 工程建设, 公益事业, 环境卫生, 会议学习, 福利慰问, 其他支出]

        # A village committee with operating or investment income says that it acts for the collective.
        - filled: [备注]
          basis: 村民委员会代行集体经济组织职能的，写明代行
          where: {主体: [村委会], 类别: [经营收入, 投资收益]}

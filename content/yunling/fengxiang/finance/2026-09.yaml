entries:
  - date: 2026-09-01
    entity: Villagers' committee
    description: Opening balance
    balance: 20603.60
  - date: 2026-09-01
    entity: Village collective
    description: Opening balance
    balance: 69170.25
  - date: 2026-09-06
    entity: Villagers' committee
    description: Township grant for running costs in September
    category: Fiscal subsidy
    income: 5600.00
  - date: 2026-09-10
    entity: Village collective
    description: 3 solar street lights for Group 2
    category: Public welfare
    expense: 2580.00
  - date: 2026-09-15
    entity: Villagers' committee
    description: Pay of 2 village officials for September
    category: Officials' pay
    expense: 3400.00
  - date: 2026-09-16
    entity: Villagers' committee
    description: Group leaders' allowances for the third quarter
    category: Officials' pay
    expense: 2250.00
  - date: 2026-09-20
    entity: Villagers' committee
    description: Office electricity for September
    category: Water and electricity
    expense: 196.40
  - date: 2026-09-21
    entity: Villagers' committee
    description: Bank interest for the third quarter
    category: Interest
    income: 10.11
  - date: 2026-09-21
    entity: Village collective
    description: Bank interest for the third quarter
    category: Interest
    income: 34.99
  - date: 2026-09-25
    entity: Village collective
    description: Street cleaning wages for September
    category: Environment and sanitation
    expense: 800.00
  - date: 2026-09-26
    entity: Village collective
    description: Deposit for the mushroom sheds
    category: Security deposits
    income: 1500.00
  - date: 2026-09-27
    entity: Village collective
    description: House insurance premiums collected
    category: Collected and passed on
    income: 1860.00
  - date: 2026-09-28
    entity: Village collective
    description: Loan from the township's mutual fund for seedlings
    category: Borrowed
    income: 4000.00
  - date: 2026-09-29
    entity: Village collective
    description: House insurance premiums passed on
    category: Collected and passed on
    expense: 1860.00
  - date: 2026-09-30
    entity: Villagers' committee
    description: Closing balance
    balance: 20367.31
  - date: 2026-09-30
    entity: Village collective
    description: Closing balance
    balance: 71325.24

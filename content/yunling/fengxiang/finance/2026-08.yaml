entries:
  - date: 2026-08-01
    entity: Villagers' committee
    description: Opening balance
    balance: 18828.30
  - date: 2026-08-01
    entity: Village collective
    description: Opening balance
    balance: 63250.25
  - date: 2026-08-06
    entity: Villagers' committee
    description: Township grant for running costs in August
    category: Fiscal subsidy
    income: 5600.00
  - date: 2026-08-11
    entity: Villagers' committee
    description: Printer paper and toner
    category: Office costs
    expense: 186.00
  - date: 2026-08-12
    entity: Village collective
    description: Sichuan pepper sales (520 kg)
    category: Operating income
    income: 8320.00
  - date: 2026-08-15
    entity: Villagers' committee
    description: Pay of 2 village officials for August
    category: Officials' pay
    expense: 3400.00
  - date: 2026-08-20
    entity: Villagers' committee
    description: Office electricity for August
    category: Water and electricity
    expense: 238.70
  - date: 2026-08-24
    entity: Village collective
    description: Awards for 2 new university students
    category: Welfare and visits
    expense: 1600.00
  - date: 2026-08-25
    entity: Village collective
    description: Street cleaning wages for August
    category: Environment and sanitation
    expense: 800.00
  - date: 2026-08-31
    entity: Villagers' committee
    description: Closing balance
    balance: 20603.60
  - date: 2026-08-31
    entity: Village collective
    description: Closing balance
    balance: 69170.25

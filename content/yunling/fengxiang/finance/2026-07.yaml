entries:
  - date: 2026-07-01
    entity: Villagers' committee
    description: Opening balance
    balance: 16842.60
  - date: 2026-07-01
    entity: Village collective
    description: Opening balance
    balance: 58310.25
  - date: 2026-07-06
    entity: Villagers' committee
    description: Township grant for running costs in July
    category: Fiscal subsidy
    income: 5600.00
  - date: 2026-07-09
    entity: Village collective
    description: Rent of the mushroom sheds for July to December
    category: Rental income
    income: 9000.00
  - date: 2026-07-15
    entity: Villagers' committee
    description: Pay of 2 village officials for July
    category: Officials' pay
    expense: 3400.00
  - date: 2026-07-20
    entity: Villagers' committee
    description: Office electricity for July
    category: Water and electricity
    expense: 214.30
  - date: 2026-07-21
    entity: Village collective
    description: Clearing a landslide from the village road
    category: Repairs and upkeep
    expense: 3260.00
  - date: 2026-07-25
    entity: Village collective
    description: Street cleaning wages for July
    category: Environment and sanitation
    expense: 800.00
  - date: 2026-07-31
    entity: Villagers' committee
    description: Closing balance
    balance: 18828.30
  - date: 2026-07-31
    entity: Village collective
    description: Closing balance
    balance: 63250.25

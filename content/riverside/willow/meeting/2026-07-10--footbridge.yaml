topic: A footbridge over Mill Stream
category: Planning and construction
notice_date: 2026-07-01
meeting_date: 2026-07-10
published: 2026-07-13
resolution: Build the footbridge with a budget of 48,000 yuan. Households will not be asked to contribute.
vote:
  - meeting: Villagers' representatives' meeting
    date: 2026-07-10
    expected_to_attend: 32
    present: 30
    in_favour: 27
    against: 2
    abstained: 1
decisions:
  - {matter: Build the footbridge, result: In favour, belongs_to: 2026-01, amount: 48000.00}

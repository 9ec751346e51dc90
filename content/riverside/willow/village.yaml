slug: willow
name: Willow Village
code: "999906201000"
kind: village
contacts:
  - {title: Willow supervision committee, phone: "000-40010001", hours: "Tuesday and Friday, 9:00–17:00"}
households: "240"
valid_from: "2026-07-01"

slug: meiling
name: Meiling Village
code: "999905202000"
kind: village
contacts:
  - {title: Meiling supervision committee, phone: "000-30020001", hours: "Tuesday and Friday, 9:00–17:00"}
households: "452"
valid_from: "2026-07-01"

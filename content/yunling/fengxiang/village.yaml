slug: fengxiang
name: Fengxiang Village
code: "999905201000"
kind: village
contacts:
  - {title: Fengxiang supervision committee, phone: "000-30010001", hours: "Monday and Thursday, 9:00–17:00"}
households: "318"
valid_from: "2026-07-01"

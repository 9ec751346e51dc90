name: Riverside
code: "999906000000"
contacts:
  - {title: Riverside accounting office, phone: "000-40010009", hours: "Monday to Friday, 9:00–17:00"}

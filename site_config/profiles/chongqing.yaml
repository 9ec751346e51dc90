# Chongqing's deadlines for disclosure. Only those with a provincial source are listed; for other items, pages
# show a suggested date.
name: 重庆
due:
  monthly: {days_after_end: "15", applies_to: [village], basis: CQ13-30}
  quarterly: {days_after_end: "15", applies_to: [village], basis: CQ13-30}
  event: {days_after_end: "10", applies_to: [village], basis: CQ13-30}

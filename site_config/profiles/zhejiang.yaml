# Zhejiang's regulation on rural collective assets sets a deadline only for major financial matters. We found
# none for other items.
name: 浙江
due: {}
items:
  land_compensation: {days_after_end: "5", applies_to: [village], basis: ZJ20-25}

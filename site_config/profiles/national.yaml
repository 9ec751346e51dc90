# Nationwide deadlines, for the items whose national rules state a number of days. A province's own rules win.
name: 全国
due: {}
items:
  welfare_list: {workdays_after_end: "10", basis: SA20-1}

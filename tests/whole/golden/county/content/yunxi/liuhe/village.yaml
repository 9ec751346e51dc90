slug: liuhe
name: 柳河村
code: "999801201000"
kind: village
contacts:
  - {title: 柳河村村务监督委员会, phone: 000-20010001, hours: 周一 9:00–17:00}
valid_from: "2026-07-01"

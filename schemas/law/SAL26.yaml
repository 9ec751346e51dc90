# Provisions of the Social Assistance Law of the People's Republic of China (2026).
id: SAL26
title: 中华人民共和国社会救助法（2026 年）
short: 社会救助法
valid_from: "2026-07-01"
articles:
  "11": {title: 第十一条, summary: 办理救助只处理必要的个人信息，知道的个人信息要保密}
  "45": {title: 第四十五条, summary: 决定给予救助的，在申请人所在的村、社区等范围内公布；不给的，书面告知本人并说明理由}

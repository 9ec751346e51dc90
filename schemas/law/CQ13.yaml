# Provisions of the Chongqing Measures for Implementing the Organic Law of the Villagers' Committees of the
# People's Republic of China (2013).
id: CQ13
title: 重庆市实施《中华人民共和国村民委员会组织法》办法（2013 年）
short: 重庆市实施办法
valid_from: "2013-11-01"
province: chongqing
articles:
  "30": {title: 第三十条, summary: 按季公布的在下季首月十五日前，按月公布的在次月十五日前，随时公布的在事项发生后十日内}
  "30-display": {title: 第三十条, summary: 公开栏的内容保留十日以上, display_days: "10", extends: [VC18-30]}
  "27": {title: 第二十七条, summary: 公开的内容；十分之一以上的村民或者五分之一以上的村民代表要求公开的，也要公开, share: 1/10}
  "29": {title: 第二十九条, summary: 村民委员会提出方案，村务监督委员会审查，集体讨论决定，公布并报乡镇备案}
  "31": {title: 第三十一条, summary: 村民有疑问的，三日内答复, most_days: "3"}
  "31-reply": {title: 第三十一条, summary: 对村务公开有异议，可以直接向村民委员会提，也可以请村务监督委员会转达；村民委员会收到后三日内答复, most_days: "3"}
  "31-appeal": {title: 第三十一条, summary: 乡镇、区县政府或者主管部门收到异议后，十日内查清并答复, most_days: "10"}
  "33": {title: 第三十三条, summary: 村务监督机构每半年报告一次工作}
  "35": {title: 第三十五条, summary: 村务监督机构五日内提出意见，村民委员会五日内答复, most_days: "5"}
  "36": {title: 第三十六条, summary: 两次民主评议相隔六个月以上，评议方案提前十日公布}
  "37": {title: 第三十七条, summary: 离任审计结果在新一届选举委员会产生的三日前公布, days: "3"}

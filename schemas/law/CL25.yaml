# Provisions of the Law of the People's Republic of China on Rural Collective Economic Organizations (2024).
id: CL25
title: 中华人民共和国农村集体经济组织法（2024 年）
short: 农村集体经济组织法
valid_from: "2025-05-01"
articles:
  "12": {title: 第十二条, summary: 农村集体经济组织编制成员名册，报乡镇和县农业农村主管部门备案}
  "13": {title: 第十三条, summary: 成员有权查阅、复制财务会计报告和会议记录}
  "15": {title: 第十五条, summary: 非成员享有收益，须经全体成员四分之三以上同意, share: 3/4}
  "26": {title: 第二十六条, summary: 成员大会行使的职权；重要事项先由村党组织研究讨论}
  "27": {title: 第二十七条, summary: 成员大会的召集、到会和表决}
  "27-notice": {title: 第二十七条, summary: 成员大会提前十日通知, days: "10", even_if_urgent: "1"}
  "27-attend": {title: 第二十七条, summary: 成员大会应当有三分之二以上具有完全民事行为能力的成员参加, share: 2/3}
  "27-pass": {title: 第二十七条, summary: 成员大会的决定应当经全体成员的三分之二以上同意, share: 2/3}
  "28": {title: 第二十八条, summary: 成员代表大会的组成和表决；章程、成员身份、承包地和份额方案等不得由成员代表大会决定}
  # 没有集体经济组织的，由村民委员会、村民小组代行（第六十四条），所以也认村民会议和村民小组会议。
  "28-land": {title: 第二十八条, summary: 土地补偿费等的分配、使用办法由成员大会决定，不得交给成员代表大会, bodies: [成员大会, 村民会议, 村民小组会议]}
  "28-size": {title: 第二十八条, summary: 成员代表应当多于二十人, least: "21"}
  "28-households": {title: 第二十八条, summary: 每五户至十五户选举一名成员代表, least: "5", most: "15"}
  "28-pass": {title: 第二十八条, summary: 成员代表大会的决定应当经全体成员代表的三分之二以上同意, share: 2/3}
  "29-size": {title: 第二十九条, summary: 理事会由三至七名单数成员组成, least: "3", most: "7", odd: "1"}
  "29-term": {title: 第二十九条, summary: 理事会每届任期五年, years: "5"}
  "31-attend": {title: 第三十一条, summary: 理事会会议应当有三分之二以上的理事会成员出席, share: 2/3}
  "31-pass": {title: 第三十一条, summary: 理事会的决定应当经全体理事的过半数同意, share: 1/2, strict: "1"}
  "32": {title: 第三十二条, summary: 设监事会，成员较少的可以设一至二名监事}
  "34": {title: 第三十四条, summary: 理事会成员、财务人员及其近亲属不得担任监事会成员或者监事}
  "35": {title: 第三十五条, summary: 负责人不得借用集体资金，不得以集体财产为本人或者他人提供担保}
  "42": {title: 第四十二条, summary: 收益先提取公积公益金，再按份额分配}
  "44": {title: 第四十四条, summary: 资金不得存入个人账户；执行国家统一的农村集体经济组织会计制度}
  "45": {title: 第四十五条, summary: 定期公布财务情况，重大事项及时公布，理事会保证真实}
  "46": {title: 第四十六条, summary: 年度经营状况报告、年度财务会计报告和收益分配方案在成员大会召开十日前供成员查阅, days: "10"}
  "47": {title: 第四十七条, summary: 开展审计监督}

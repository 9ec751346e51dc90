# Provisions of the Organic Law of the Villagers' Committees of the People's Republic of China (amended 2018).
id: VC18
title: 中华人民共和国村民委员会组织法（2018 年修正）
short: 村民委员会组织法
valid_from: "2010-10-28"
valid_to: "2025-12-31"
articles:
  "14": {title: 第十四条, summary: 参加选举的村民名单在选举日的二十日前公布, days: "20"}
  "15": {title: 第十五条, summary: 过半数选民投票，选举有效；获参加投票者过半数选票始得当选；另行选举得票不少于三分之一}
  "22": {title: 第二十二条, summary: 村民会议由过半数成年村民或三分之二以上户代表参加，到会人员过半数通过}
  "26": {title: 第二十六条, summary: 村民代表会议有三分之二以上组成人员参加方可召开，到会人员过半数同意}
  "27": {title: 第二十七条, summary: 村规民约由村民会议制定，报乡镇备案}
  "30": {title: 第三十条, summary: 一般事项至少每季度公布，财务往来较多的每月公布，重大事项随时公布}
  "24": {title: 第二十四条, summary: 误工补贴、集体收益、公益事业等九类事项经村民会议讨论决定方可办理}
  "32": {title: 第三十二条, summary: 建立村务监督机构，成员由村民会议或者村民代表会议推选}
  "33": {title: 第三十三条, summary: 每年至少民主评议一次，连续两次不称职的职务终止}
  "35": {title: 第三十五条, summary: 任期和离任经济责任审计，结果应当公布，离任审计在下届选举前公布}
  "6-size": {title: 第六条, summary: 村民委员会由三至七人组成, least: "3", most: "7"}
  "6-women": {title: 第六条, summary: 村民委员会成员中应当有妇女成员}
  "11-direct": {title: 第十一条, summary: 村民委员会由村民直接选举产生, bodies: [全体选民]}
  "11-term": {title: 第十一条, summary: 村民委员会每届任期五年（2018 年修正以前是三年）, years: "5"}
  "12-exit": {title: 第十二条, summary: 选举委员会成员被提名为候选人的，应当退出选举委员会}
  "15-turnout": {title: 第十五条, summary: 登记参加选举的村民过半数投票，选举有效, share: 1/2, strict: "1"}
  "15-elected": {title: 第十五条, summary: 候选人获得参加投票的村民过半数的选票，始得当选, share: 1/2, strict: "1"}
  "15-again": {title: 第十五条, summary: 另行选举得票多的当选，但不得少于所投票数的三分之一, share: 1/3}
  "15-candidates": {title: 第十五条, summary: 候选人的名额应当多于应选名额}
  "15-booth": {title: 第十五条, summary: 选举时应当设立秘密写票处}
  "15-result": {title: 第十五条, summary: 选举结果应当当场公布}
  "16-petition": {title: 第十六条, summary: 五分之一以上有选举权的村民联名，可以提出罢免要求, share: 1/5}
  "16-petition-representatives": {title: 第十六条, summary: 或者三分之一以上的村民代表联名, share: 1/3}
  "16-turnout": {title: 第十六条, summary: 罢免须有登记参加选举的村民过半数投票, share: 1/2, strict: "1"}
  "16-passed": {title: 第十六条, summary: 罢免须经投票的村民过半数通过, share: 1/2, strict: "1"}
  "20-handover": {title: 第二十条, summary: 自新一届产生之日起十日内完成工作移交, most_days: "10"}
  "21-notice": {title: 第二十一条, summary: 召集村民会议应当提前十天通知村民, days: "10"}
  "22-attend": {title: 第二十二条, summary: 村民会议应当有十八周岁以上村民的过半数参加, share: 1/2, strict: "1"}
  "22-households": {title: 第二十二条, summary: 或者有三分之二以上的户的代表参加, share: 2/3}
  "22-pass": {title: 第二十二条, summary: 村民会议所作决定应当经到会人员的过半数通过, share: 1/2, strict: "1"}
  "25-body": {title: 第二十五条, summary: 村民代表应当占村民代表会议组成人员的五分之四以上, share: 4/5}
  "25-women": {title: 第二十五条, summary: 妇女村民代表应当占三分之一以上, share: 1/3}
  "25-households": {title: 第二十五条, summary: 每五户至十五户推选一名村民代表, least: "5", most: "15"}
  "26-attend": {title: 第二十六条, summary: 村民代表会议有三分之二以上组成人员参加方可召开, share: 2/3}
  "26-pass": {title: 第二十六条, summary: 所作决定应当经到会人员的过半数同意, share: 1/2, strict: "1"}
  "28-attend": {title: 第二十八条, summary: 村民小组会议有三分之二以上的村民或者户的代表参加, share: 2/3}
  "28-pass": {title: 第二十八条, summary: 所作决定应当经到会人员的过半数同意, share: 1/2, strict: "1"}
  "32-relatives": {title: 第三十二条, summary: 村民委员会成员及其近亲属不得担任村务监督机构成员}
  "15-proxy": {title: 第十五条, summary: 选举期间在外的，可以书面委托本村有选举权的近亲属代投，双方的名单要公布}
  "31": {title: 第三十一条, summary: 该公布的不及时公布，或者公布的不真实，可以向乡镇政府、县级政府及其主管部门反映，由他们调查核实}

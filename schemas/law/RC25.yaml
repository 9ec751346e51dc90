# Provisions of the Organic Law of the Urban Residents' Committees of the People's Republic of China (revised
# 2025).
id: RC25
title: 中华人民共和国城市居民委员会组织法（2025 年修订）
short: 城市居民委员会组织法
valid_from: "2026-01-01"
articles:
  "17": {title: 第十七条, summary: 参加选举的居民名单在选举日的二十日前公布, days: "20"}
  "19": {title: 第十九条, summary: 过半数选民或者户代表投票，选举有效；由居民代表选举的，须超过三分之二投票；另行选举得票不少于三分之一}
  "27": {title: 第二十七条, summary: 居民会议由过半数成年居民或户代表参加，到会人员过半数通过}
  "29": {title: 第二十九条, summary: 居民代表会议有三分之二以上组成人员参加，到会人员过半数同意}
  "34": {title: 第三十四条, summary: 居务公开的内容；公布期不少于十五日, display_days: 15}
  "32": {title: 第三十二条, summary: 组织居民协商，协商的结果应当落实}
  "36": {title: 第三十六条, summary: 设立居务监督委员会}
  "37": {title: 第三十七条, summary: 每年至少民主评议一次，结果应当及时公布}
  "38": {title: 第三十八条, summary: 居民委员会主任的任期和离任经济责任审计，结果在下届选举前公布}
  "42": {title: 第四十二条, summary: 居民自筹的费用，收支账目应当及时公布}
  "8-size": {title: 第八条, summary: 居民委员会由五至九人组成, least: "5", most: "9"}
  "8-women": {title: 第八条, summary: 居民委员会成员中应当有妇女成员}
  "14-term": {title: 第十四条, summary: 居民委员会每届任期五年, years: "5"}
  "17-objection": {title: 第十七条, summary: 对名单有异议的应当在公布之日起五日内提出，三日内作出处理决定, most_days: "3"}
  "18-candidates": {title: 第十八条, summary: 由党组织或者十名以上有选举权的居民联名提名；候选人的名额应当多于应选名额}
  "19-voters": {title: 第十九条, summary: 全体有选举权的居民选举的，登记参加选举的居民过半数投票，选举有效, share: 1/2, strict: "1"}
  "19-households": {title: 第十九条, summary: 由每户代表选举的，过半数户代表投票，选举有效, share: 1/2, strict: "1"}
  "19-representatives": {title: 第十九条, summary: 由居民代表选举的，超过三分之二的居民代表投票，选举有效, share: 2/3, strict: "1"}
  "19-elected": {title: 第十九条, summary: 候选人获得参加投票人数过半数的选票，始得当选, share: 1/2, strict: "1"}
  "19-again": {title: 第十九条, summary: 另行选举得票多的当选，但不得少于所投票数的三分之一, share: 1/3}
  "19-proxies": {title: 第十九条, summary: 符合条件的可以委托投票；每人接受委托投票不得超过三人, most: "3"}
  "19-holder": {title: 第十九条, summary: 候选人不得接受委托投票}
  "19-none": {title: 第十九条, summary: 由居民代表选举的，不得委托投票}
  "20-petition": {title: 第二十条, summary: 十分之一以上有选举权的居民或者户的代表联名，可以提出罢免要求, share: 1/10}
  "20-petition-representatives": {title: 第二十条, summary: 或者三分之一以上的居民代表联名, share: 1/3}
  "25-handover": {title: 第二十五条, summary: 自新一届产生之日起十日内完成工作移交, most_days: "10"}
  "26-notice": {title: 第二十六条, summary: 召集居民会议应当提前十日通知，紧急情况除外, days: "10"}
  "27-attend": {title: 第二十七条, summary: 居民会议由过半数的成年居民或者户代表参加, share: 1/2, strict: "1"}
  "27-pass": {title: 第二十七条, summary: 居民会议所作决定应当经到会人员的过半数通过, share: 1/2, strict: "1"}
  "28": {title: 第二十八条, summary: 居民代表会议至少每半年召开一次}
  "29-attend": {title: 第二十九条, summary: 居民代表会议有三分之二以上组成人员参加, share: 2/3}
  "29-pass": {title: 第二十九条, summary: 所作决定应当经到会人员的过半数同意, share: 1/2, strict: "1"}
  "28-body": {title: 第二十八条, summary: 居民代表应当占居民代表会议组成人员的五分之四以上, share: 4/5}
  "20": {title: 第二十条, summary: 罢免居民委员会成员的联名和投票}
  "20-turnout": {title: 第二十条, summary: 罢免须有选民或者户的代表过半数投票, share: 1/2, strict: "1"}
  "20-turnout-representatives": {title: 第二十条, summary: 由居民代表选出的，罢免须有超过三分之二的居民代表投票, share: 2/3, strict: "1"}
  "20-passed": {title: 第二十条, summary: 罢免须经投票人员的过半数通过, share: 1/2, strict: "1"}
  "8-relatives": {title: 第八条, summary: 居民委员会成员实行近亲属回避}
  "15-exit": {title: 第十五条, summary: 选举委员会成员本人或者近亲属被提名为候选人的，应当退出选举委员会}
  "19-booth": {title: 第十九条, summary: 选举时应当设立秘密写票处}
  "19-result": {title: 第十九条, summary: 选举结果应当当场公布}
  "30": {title: 第三十条, summary: 居民公约由居民会议制定，也可以授权居民代表会议, bodies: [居民会议, 居民代表会议]}
  "35": {title: 第三十五条, summary: 该公布的不及时公布，或者公布的不真实，可以向街道办事处、区（市）政府及其主管部门反映，由他们调查核实}
  "36-relatives": {title: 第三十六条, summary: 居民委员会成员及其近亲属不得担任居务监督委员会成员}
  "36-term": {title: 第三十六条, summary: 居务监督委员会任期与居民委员会相同, years: "5"}
  "37-unfit": {title: 第三十七条, summary: 每年至少民主评议一次，连续两次不称职的职务终止}

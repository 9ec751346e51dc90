# Provisions of the Organic Law of the Villagers' Committees of the People's Republic of China (amended 2025).
id: VC25
title: 中华人民共和国村民委员会组织法（2025 年修正）
short: 村民委员会组织法
valid_from: "2026-01-01"
articles:
  "17": {title: 第十七条, summary: 参加选举的村民名单在选举日的二十日前公布, days: "20"}
  "18": {title: 第十八条, summary: 过半数选民投票，选举有效；获参加投票者过半数选票始得当选；另行选举得票不少于三分之一}
  "26": {title: 第二十六条, summary: 村民会议由过半数成年村民或三分之二以上户代表参加，到会人员过半数通过}
  "30": {title: 第三十条, summary: 村民代表会议有三分之二以上组成人员参加方可召开，到会人员过半数同意}
  "31": {title: 第三十一条, bodies: [村民会议], summary: 村规民约由村民会议制定，报乡镇备案}
  "35": {title: 第三十五条, summary: 一般事项至少每季度公布，财务往来较多的每月公布，重大事项随时公布；公布期不少于十五日, display_days: 15}
  "8": {title: 第八条, summary: 村民委员会由三至七人组成，应当有妇女成员，成员之间实行近亲属回避}
  "9": {title: 第九条, summary: 根据需要设人民调解、治安保卫、公共卫生、人居环境、老年人和妇女儿童工作等委员会}
  "13": {title: 第十三条, summary: 村民委员会具有法人资格，主任是法定代表人，不得提供担保}
  "28": {title: 第二十八条, summary: 村庄规划、误工补贴、公益事业和筹资筹劳等事项，经村民会议讨论决定方可办理}
  "32": {title: 第三十二条, summary: 村民小组会议三分之二以上参加，到会人员过半数同意；小组长任期与村民委员会相同}
  "33": {title: 第三十三条, summary: 通过议事会、听证会、恳谈会等形式协商，协商确定的事项应当落实}
  "37": {title: 第三十七条, summary: 村务监督委员会的产生、回避和职责，任期与村民委员会相同}
  "38": {title: 第三十八条, summary: 每年至少民主评议一次，连续两次不称职的职务终止}
  "40": {title: 第四十条, summary: 任期和离任经济责任审计，结果应当公布，离任审计在下届选举前公布}
  "43": {title: 第四十三条, summary: 委托村民委员会办理的事项应当合法，经费由委托部门承担}
  "42": {title: 第四十二条, summary: 村民委员会的运转经费和成员基本报酬，由县级以上政府定标准，县级政府给予适当补助}
  "8-size": {title: 第八条, summary: 村民委员会由三至七人组成, least: "3", most: "7"}
  "8-women": {title: 第八条, summary: 村民委员会成员中应当有妇女成员}
  "8-relatives": {title: 第八条, summary: 村民委员会成员之间实行近亲属回避}
  "14-direct": {title: 第十四条, summary: 村民委员会由村民直接选举产生, bodies: [全体选民]}
  "14-term": {title: 第十四条, summary: 村民委员会每届任期五年，届满应当及时换届, years: "5"}
  "15-exit": {title: 第十五条, summary: 选举委员会成员本人或者近亲属被提名为候选人的，应当退出选举委员会}
  "17-objection": {title: 第十七条, summary: 对名单有异议的应当在公布之日起五日内提出，三日内作出处理决定, most_days: "3"}
  "18-turnout": {title: 第十八条, summary: 登记参加选举的村民过半数投票，选举有效, share: 1/2, strict: "1"}
  "18-elected": {title: 第十八条, summary: 候选人获得参加投票的村民过半数的选票，始得当选, share: 1/2, strict: "1"}
  "18-again": {title: 第十八条, summary: 第一次投票未当选的得票多的人为候选人，得票多的当选，但不得少于所投票数的三分之一, share: 1/3}
  "18-candidates": {title: 第十八条, summary: 候选人的名额应当多于应选名额}
  "18-booth": {title: 第十八条, summary: 选举时应当设立秘密写票处}
  "18-result": {title: 第十八条, summary: 选举结果应当当场公布}
  "18-proxies": {title: 第十八条, summary: 符合条件的可以委托投票；每人接受委托投票不得超过三人，名单应当公布, most: "3"}
  "18-holder": {title: 第十八条, summary: 候选人不得接受委托投票}
  "19-petition": {title: 第十九条, summary: 五分之一以上有选举权的村民联名，可以提出罢免要求, share: 1/5}
  "19-petition-representatives": {title: 第十九条, summary: 或者三分之一以上的村民代表联名, share: 1/3}
  "19-turnout": {title: 第十九条, summary: 罢免须有登记参加选举的村民过半数投票, share: 1/2, strict: "1"}
  "19-passed": {title: 第十九条, summary: 罢免须经投票的村民过半数通过, share: 1/2, strict: "1"}
  "23": {title: 第二十三条, summary: 出缺可以由村民会议或者村民代表会议补选，任期到本届届满时止}
  "24-handover": {title: 第二十四条, summary: 自新一届产生之日起十日内完成工作移交, most_days: "10"}
  "25-notice": {title: 第二十五条, summary: 召集村民会议应当提前十日通知村民，紧急情况除外, days: "10"}
  "26-attend": {title: 第二十六条, summary: 村民会议应当有十八周岁以上村民的过半数参加, share: 1/2, strict: "1"}
  "26-households": {title: 第二十六条, summary: 或者有三分之二以上的户的代表参加, share: 2/3}
  "26-pass": {title: 第二十六条, summary: 村民会议所作决定应当经到会人员的过半数通过, share: 1/2, strict: "1"}
  "29": {title: 第二十九条, summary: 村民代表的人数、妇女的份额和推选办法；任期与村民委员会相同}
  "29-body": {title: 第二十九条, summary: 村民代表应当占村民代表会议组成人员的五分之四以上, share: 4/5}
  "29-women": {title: 第二十九条, summary: 妇女村民代表应当占三分之一以上, share: 1/3}
  "29-households": {title: 第二十九条, summary: 每五户至十五户推选一名村民代表, least: "5", most: "15"}
  "30-attend": {title: 第三十条, summary: 村民代表会议有三分之二以上组成人员参加方可召开, share: 2/3}
  "30-pass": {title: 第三十条, summary: 所作决定应当经到会人员的过半数同意, share: 1/2, strict: "1"}
  "32-attend": {title: 第三十二条, summary: 村民小组会议有三分之二以上的村民或者户的代表参加, share: 2/3}
  "32-pass": {title: 第三十二条, summary: 所作决定应当经到会人员的过半数同意, share: 1/2, strict: "1"}
  "32-term": {title: 第三十二条, summary: 村民小组长任期与村民委员会相同, years: "5"}
  "37-relatives": {title: 第三十七条, summary: 村民委员会成员及其近亲属不得担任村务监督委员会成员}
  "37-term": {title: 第三十七条, summary: 村务监督委员会任期与村民委员会相同, years: "5"}
  "19": {title: 第十九条, summary: 罢免村民委员会成员的联名、申辩、投票和通过}
  "36": {title: 第三十六条, summary: 该公布的不及时公布，或者公布的不真实，可以向乡镇政府、县级政府及其主管部门反映，由他们调查核实}
